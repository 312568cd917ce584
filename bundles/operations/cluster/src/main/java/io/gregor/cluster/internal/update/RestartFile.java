package io.gregor.cluster.internal.update;

import io.gregor.cluster.internal.call.JsonPayload;
import io.gregor.cluster.internal.judge.Watch;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The file through which the leading node goes on with a rolling restart after its own. Immutable. */
public record RestartFile(Path file) {
    /**
     * How far the restarts have come. Immutable.
     *
     * @param turns the nodes that are still to restart, in order
     * @param process that of the first of them when it was told to restart; empty before
     * @param failure why the nodes go back; empty while they do not
     * @param writtenMs since the epoch; renewed while the leading node waits
     * @param baseline what the first of them is compared with; null if nothing is measured
     */
    record Position(
            ClusterPlan plan,
            List<Integer> turns,
            String process,
            String failure,
            long writtenMs,
            Watch.@Nullable Baseline baseline) {
        Position at(long nowMs) {
            return new Position(plan, turns, process, failure, nowMs, baseline);
        }
    }

    boolean exists() {
        return Files.exists(file);
    }

    Position read() {
        try {
            return JsonPayload.read(Files.readAllBytes(file), Position.class);
        } catch (IOException | UncheckedIOException fault) {
            throw failed("read", fault);
        }
    }

    void write(Position position) {
        try {
            JsonPayload.store(file, position);
        } catch (IOException fault) {
            throw failed("written", fault);
        }
    }

    void delete() {
        try {
            Files.deleteIfExists(file);
        } catch (IOException fault) {
            throw failed("deleted", fault);
        }
    }

    private IllegalStateException failed(String how, Exception fault) {
        return new IllegalStateException("file=" + file + " cannot be " + how + ", check the disk", fault);
    }
}
