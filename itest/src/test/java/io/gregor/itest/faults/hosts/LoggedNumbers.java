package io.gregor.itest.faults.hosts;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/** Owned by the main thread. Follows a file to which a node appends. */
final class LoggedNumbers {
    private final Pattern line;

    private final Path file;
    private long position;

    LoggedNumbers(Path file, Pattern line) {
        this.line = line;
        this.file = file;
    }

    /** The number in each matching line since the last call. */
    List<Integer> take() {
        try (InputStream in = Files.newInputStream(file)) {
            in.skipNBytes(position);
            String text = new String(in.readAllBytes(), ISO_8859_1);
            String lines = text.substring(0, text.lastIndexOf('\n') + 1);
            position += lines.length();
            return line.matcher(lines)
                    .results()
                    .map(found -> Integer.valueOf(found.group(1)))
                    .toList();
        } catch (IOException fault) {
            throw new UncheckedIOException(fault);
        }
    }
}
