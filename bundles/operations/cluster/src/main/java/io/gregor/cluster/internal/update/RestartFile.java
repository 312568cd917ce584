package io.gregor.cluster.internal.update;

import io.gregor.cluster.internal.judge.Watch;
import io.gregor.shared.payload.JsonPayload;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The file through which the leading node goes on with a rolling restart after its own. Immutable. */
public record RestartFile(Path file) {
    /**
     * Where the turn of the first node stands. A failure leads from the upper row to {@code DUE_BACK}.
     *
     * <pre>
     *  DUE ◀───────▶ BEGUN ───────▶ DONE
     *  DUE_BACK ◀──▶ BEGUN_BACK ──▶ ROLLED_BACK
     * </pre>
     */
    enum Stage {
        /** The node has not been told anything. */
        DUE,
        /** The node has its release, and may have been told to restart. */
        BEGUN,
        /** No turn is left. */
        DONE,
        DUE_BACK,
        BEGUN_BACK,
        ROLLED_BACK;

        boolean hasBegun() {
            return this == BEGUN || this == BEGUN_BACK;
        }

        boolean isOver() {
            return this == DONE || this == ROLLED_BACK;
        }

        boolean isGoingBack() {
            return this == DUE_BACK || this == BEGUN_BACK || this == ROLLED_BACK;
        }
    }

    /**
     * How far the restarts have come. Other releases read these components, so the {@link Stage} is derived from them.
     * Immutable.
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
        static Position first(ClusterPlan plan, long nowMs) {
            return new Position(plan, plan.members().leaderLast(plan.needed()), "", "", nowMs, null);
        }

        Stage stage() {
            boolean isForward = failure.isEmpty();
            if (turns.isEmpty()) {
                return isForward ? Stage.DONE : Stage.ROLLED_BACK;
            }
            if (process.isEmpty()) {
                return isForward ? Stage.DUE : Stage.DUE_BACK;
            }
            return isForward ? Stage.BEGUN : Stage.BEGUN_BACK;
        }

        /** The node whose turn it is. */
        int node() {
            return turns.get(0);
        }

        Position begun(String ofProcess) {
            return new Position(plan, turns, ofProcess, failure, writtenMs, baseline);
        }

        Position nextTurn() {
            return due(turns.stream().skip(1).toList());
        }

        Position due(List<Integer> nodes) {
            return new Position(plan, nodes, "", failure, writtenMs, baseline);
        }

        /** The node whose turn it was comes first, since it may be the one that harms. */
        Position turnedBack(String reason) {
            List<Integer> back = new ArrayList<>(plan.needed());
            back.removeAll(turns);
            back.add(0, node());
            return new Position(plan, back, "", reason, writtenMs, baseline);
        }

        Position at(long nowMs, Watch.@Nullable Baseline measured) {
            return new Position(plan, turns, process, failure, nowMs, measured);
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
