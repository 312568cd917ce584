package io.gregor.services.events;

import io.gregor.shared.text.Printable;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps, in a file for each listener, the number of the last entry of the journal that it has handled. The files are not
 * flushed, since a lost position only repeats entries. Immutable; one thread at a time for each listener.
 */
public final class JournalPositions {
    private static final Logger LOGGER = LoggerFactory.getLogger(JournalPositions.class);

    private final Path folder;

    /** Uses a folder in the node's home, which it creates with the first position. */
    public JournalPositions(Path home) {
        this.folder = home.resolve("event-positions");
    }

    /** Returns 0 for a listener without a usable position. */
    long read(String listener) {
        try {
            return Math.max(0, Long.parseLong(Files.readString(file(listener)).strip()));
        } catch (NoSuchFileException first) {
            return 0;
        } catch (IOException | NumberFormatException fault) {
            LOGGER.warn(
                    "a listener's position cannot be read, so it gets the whole journal again: file={} reason={}",
                    file(listener),
                    Printable.of(fault.toString()));
            return 0;
        }
    }

    void write(String listener, long number) {
        Path file = file(listener);
        try {
            Files.createDirectories(folder);
            Path next = Files.writeString(folder.resolve("." + file.getFileName()), number + "\n");
            Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException fault) {
            LOGGER.warn(
                    "a listener's position cannot be stored, so it will get changes again: file={} reason={}",
                    file,
                    fault.toString());
        }
    }

    private Path file(String listener) {
        return folder.resolve(URLEncoder.encode(listener, StandardCharsets.UTF_8));
    }
}
