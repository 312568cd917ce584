package io.gregor.compiler;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import javax.tools.SimpleJavaFileObject;

/** The characters of a source file, however an editor has saved them. Immutable. */
final class SourceText extends SimpleJavaFileObject {
    private static final String BYTE_ORDER_MARK = "\uFEFF";

    private final Path file;
    private final String text;

    private SourceText(Path file, String text) {
        super(file.toUri(), Kind.SOURCE);
        this.file = file;
        this.text = text;
    }

    /** Reads UTF-8, or UTF-16 if a byte order mark says so. Any other encoding would change string literals unnoticed. */
    static SourceText read(Path file) throws SourceException, IOException {
        byte[] bytes = Files.readAllBytes(file);
        int mark = bytes.length < 2
                ? 0
                : Short.toUnsignedInt(ByteBuffer.wrap(bytes).getShort());
        Charset encoding = mark == 0xFEFF || mark == 0xFFFE ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8;
        CharBuffer decoded = CharBuffer.allocate(bytes.length);
        boolean isWrong = encoding.newDecoder()
                .decode(ByteBuffer.wrap(bytes), decoded, true)
                .isError();
        String text = decoded.flip().toString();
        SourceText source = new SourceText(file, text.startsWith(BYTE_ORDER_MARK) ? text.substring(1) : text);
        if (isWrong) {
            throw new SourceException(
                    source.at((text + "?").lines().count()) + "the text is not " + encoding, "save the file as UTF-8");
        }
        return source;
    }

    /** The same file with more text at these positions. No insertion has a line break, so the lines keep their numbers. */
    SourceText with(Map<Integer, String> insertions) {
        StringBuilder longer = new StringBuilder(text);
        new TreeMap<>(insertions).descendingMap().forEach(longer::insert);
        return new SourceText(file, longer.toString());
    }

    /** The beginning of a message about a line, which counts from 1. Anything less stands for the whole file. */
    String at(long line) {
        return file.getFileName() + (line < 1 ? "" : ":" + line) + ": ";
    }

    @Override
    public CharSequence getCharContent(boolean ignoreEncodingErrors) {
        return text;
    }
}
