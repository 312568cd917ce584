package io.gregor.benchmarks.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LoggedErrorsTest {
    private static final String ERROR = "[2027-01-03 10:00:00,000] ERROR log is damaged (io.gregor.Healer)";

    @Test
    void findsEachErrorOnceAndInANewFileToo(@TempDir Path folder) throws IOException {
        LoggedErrors errors = new LoggedErrors();
        Path log = Files.writeString(folder.resolve("server.log"), "[2027-01-03 10:00:00,000] INFO no ERROR here\n");
        assertThat(errors.next(log)).isEmpty();

        Files.writeString(log, ERROR + "\n", StandardOpenOption.APPEND);
        assertThat(errors.next(log)).contains(ERROR);
        assertThat(errors.next(log)).isEmpty();

        Files.writeString(log, ERROR + "\n");
        assertThat(errors.next(log)).contains(ERROR);
    }
}
