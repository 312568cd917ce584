package io.gregor.itest.faults.hosts;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/** Owned by the main thread. Follows the full collections in a file to which JVMs append with {@code -Xlog:gc}. */
final class CollectionLog {
    private static final Pattern FULL = Pattern.compile("Pause Full .* \\d+M->(\\d+)M\\(\\d+M\\)");

    private final Path file;
    private long position;

    CollectionLog(Path file) {
        this.file = file;
    }

    /** The megabytes that each full collection since the last call has left. */
    List<Integer> takeLiveMb() {
        try (InputStream in = Files.newInputStream(file)) {
            in.skipNBytes(position);
            String text = new String(in.readAllBytes(), ISO_8859_1);
            String lines = text.substring(0, text.lastIndexOf('\n') + 1);
            position += lines.length();
            return FULL.matcher(lines)
                    .results()
                    .map(found -> Integer.valueOf(found.group(1)))
                    .toList();
        } catch (IOException fault) {
            throw new UncheckedIOException(fault);
        }
    }
}
