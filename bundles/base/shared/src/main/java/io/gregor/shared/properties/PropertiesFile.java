package io.gregor.shared.properties;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.gregor.internal.node.Assignment;
import java.io.IOException;
import java.io.StringReader;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Properties;
import java.util.regex.Pattern;
import org.apache.kafka.common.config.ConfigException;

/**
 * Reads Java properties in the encodings that editors use, and keeps their order and line numbers. The first bytes
 * identify UTF-16 and UTF-32. In any other file, an assignment is UTF-8 if it is valid as such, and otherwise
 * ISO-8859-1, so one old comment does not change how the values are read. Immutable.
 */
public final class PropertiesFile {
    /** Files that were concatenated have a byte order mark at the start of a later line too. */
    private static final Pattern BYTE_ORDER_MARK = Pattern.compile("^(\uFEFF|\u00EF\u00BB\u00BF)");

    private static final Pattern COMMENT_OR_BLANK = Pattern.compile("[ \t\f]*+([#!]|\\z)");
    private static final Pattern BEYOND_KEY = Pattern.compile("[^\\w.-].*", Pattern.DOTALL);

    private final Path file;
    private final Charset charset;

    private PropertiesFile(Path file, Charset charset) {
        this.file = file;
        this.charset = charset;
    }

    /**
     * Returns the assignments in the order of their lines, including repeated keys.
     *
     * @throws ConfigException with the line, if the file is not a text of properties
     */
    public static List<Assignment> read(Path file) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        Charset charset = charset(bytes);
        List<String> lines = new String(bytes, charset)
                .lines()
                .map(line -> BYTE_ORDER_MARK.matcher(line).replaceFirst(""))
                .toList();
        return new PropertiesFile(file, charset).assignments(lines);
    }

    private static Charset charset(byte[] bytes) {
        String start = HexFormat.of().formatHex(bytes, 0, Math.min(4, bytes.length));
        if (start.matches("fffe0000|0000feff")) {
            return Charset.forName("UTF-32");
        }
        if (start.matches("fffe.*|..00..00")) {
            return UTF_16LE;
        }
        return start.matches("feff.*|00..00..") ? UTF_16BE : ISO_8859_1;
    }

    private List<Assignment> assignments(List<String> lines) throws IOException {
        List<Assignment> assignments = new ArrayList<>();
        int next = 0;
        while (next < lines.size()) {
            int first = next++;
            if (!COMMENT_OR_BLANK.matcher(lines.get(first)).lookingAt()) {
                while (next < lines.size() && isContinued(lines.get(next - 1))) {
                    next++;
                }
                assignments.addAll(parse(String.join("\n", lines.subList(first, next)), first + 1));
            }
        }
        return assignments;
    }

    private static boolean isContinued(String line) {
        return line.replace("\\\\", "").endsWith("\\");
    }

    private List<Assignment> parse(String text, int line) throws IOException {
        if (text.indexOf('\0') >= 0) {
            throw refusal("config file is not text, or mixes UTF-16 with another encoding: save it as UTF-8", line);
        }
        String source = charset.equals(ISO_8859_1) ? asUtf8(text) : text;
        Properties meant = load(source, line);
        Properties inKafka = load(text, line);
        return meant.stringPropertyNames().stream()
                .map(key -> new Assignment(key, meant.getProperty(key), inKafka.getProperty(key, ""), line, source))
                .toList();
    }

    private static String asUtf8(String text) {
        try {
            return UTF_8.newDecoder()
                    .decode(ByteBuffer.wrap(text.getBytes(ISO_8859_1)))
                    .toString();
        } catch (CharacterCodingException notUtf8) {
            return text;
        }
    }

    private Properties load(String text, int line) throws IOException {
        Properties properties = new Properties();
        try {
            properties.load(new StringReader(text));
        } catch (IllegalArgumentException malformedEscape) {
            String key = BEYOND_KEY.matcher(text.strip()).replaceFirst("");
            throw refusal(
                    key
                            + " has a single backslash that begins no valid escape: write \\\\ for a backslash, or / in a path",
                    line);
        }
        return properties;
    }

    private ConfigException refusal(String claim, int line) {
        return new ConfigException(claim + " (" + file + ", line " + line + ")");
    }
}
