package io.gregor.itest.faults.work;

import io.gregor.itest.faults.Testbed;
import io.gregor.testkit.history.Findings;
import io.gregor.testkit.history.History;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.common.KafkaException;

/** Shared: any thread. What the workers of a run have in common. */
record Work(Testbed testbed, History history, Findings findings, Meter meter) {
    private static final long BEGIN_NS = System.nanoTime();

    /** A monotonic time, which is positive. */
    static long nowMs() {
        return 1 + (System.nanoTime() - BEGIN_NS) / 1_000_000;
    }

    /** Waits for the result, and throws a {@link KafkaException} if there is none. */
    static <T> T await(Future<T> result, long limitMs) {
        try {
            return result.get(limitMs, TimeUnit.MILLISECONDS);
        } catch (ExecutionException failed) {
            throw new KafkaException(failed.getCause());
        } catch (TimeoutException late) {
            throw new KafkaException("no result within limitMs=" + limitMs);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new KafkaException(interrupted);
        }
    }

    Path logFile() {
        return testbed.directory().resolve("clients.log");
    }

    void log(String client, Throwable error) {
        String line = "%s %s %s%s%n"
                .formatted(Instant.now(), client, error, error.getCause() == null ? "" : " cause=" + error.getCause());
        try {
            Files.writeString(logFile(), line, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (IOException fault) {
            throw new UncheckedIOException(fault);
        }
    }
}
