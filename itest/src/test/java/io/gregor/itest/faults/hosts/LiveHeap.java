package io.gregor.itest.faults.hosts;

import io.gregor.itest.faults.Timeline;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalInt;
import java.util.regex.Pattern;

/**
 * Owned by the main thread. Judges what full collections leave of one node's heap. It only reads the JVM's log, so it
 * also sees what a node holds during a fault: a heap that fills is collected in full before it ends the node.
 */
final class LiveHeap {
    /** With the second, SIGQUIT makes a full collection and lists the classes that hold the heap. */
    static final List<String> JVM_OPTIONS = List.of("-Xlog:gc:stdout:time", "-XX:+PrintClassHistogram");

    /** Of 512. The old generation has about 170 at first, and 340 at most. */
    static final int LIMIT_MB = 200;

    /** The megabytes that a full collection has left. */
    private static final Pattern FULL = Pattern.compile("Pause Full .* \\d+M->(\\d+)M\\(\\d+M\\)");

    private final String node;
    private final LoggedNumbers log;
    private final Timeline timeline;
    private int mostMb;

    LiveHeap(String node, Path console, Timeline timeline) {
        this.node = node;
        this.timeline = timeline;
        log = new LoggedNumbers(console, FULL);
    }

    /** Reports the first excess. Returns the latest live heap, if there was a full collection since the last call. */
    OptionalInt check() {
        OptionalInt latestMb = OptionalInt.empty();
        for (int liveMb : log.take()) {
            if (liveMb > LIMIT_MB && mostMb <= LIMIT_MB) {
                timeline.finding(
                        "heap-filled",
                        "%s holds liveMb=%d after a full collection, limitMb=%d".formatted(node, liveMb, LIMIT_MB));
            }
            mostMb = Math.max(mostMb, liveMb);
            latestMb = OptionalInt.of(liveMb);
        }
        return latestMb;
    }

    int mostMb() {
        return mostMb;
    }
}
