package io.gregor.launcher;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * The file in which a failing node leaves its reason for {@code gregor shell}. It is locked until the process is gone,
 * and the next start deletes it. Owned by the thread that reports the failure.
 */
final class FailureFile {
    private final Path file;

    /** Referenced so that the garbage collector does not close it and release the lock. */
    private @Nullable FileOutputStream locked;

    FailureFile(Path home) {
        file = home.resolve("run/failure");
    }

    void write(String reason) {
        try {
            locked = new FileOutputStream(file.toFile());
            locked.getChannel().tryLock();
            locked.write(reason.getBytes(UTF_8));
        } catch (IOException fault) {
            LoggerFactory.getLogger(FailureFile.class).debug("the reason cannot be written: file={}", file, fault);
        }
    }

    void delete() throws IOException {
        Files.deleteIfExists(file);
    }
}
