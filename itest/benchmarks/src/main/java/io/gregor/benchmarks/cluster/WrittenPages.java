package io.gregor.benchmarks.cluster;

import io.gregor.testkit.Commands;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Frees what a window has written by punching a hole into each segment. The next window thus finds no dirty pages, it reuses memory that a virtual machine has touched already, and the disk does not fill. Retention would do that at other times for each target, and with the CPU time of its nodes.
 *
 * <p>The topic takes further writes, but can be neither consumed nor recovered. Shared: any thread.
 */
public final class WrittenPages {
    /** A fetch near the log end scans from the index entry before it, so the last two batches must stay. */
    private static final long KEPT_BYTES = 4L << 20;

    private WrittenPages() {}

    /** All replicas must have the whole log, as after acknowledged writes with a full ISR. */
    public static void discard(Cluster cluster, String topic) throws IOException, InterruptedException {
        for (Node node : cluster.nodes()) {
            for (Path directory : node.partitionDirectories(topic)) {
                if (!directory.toString().endsWith("-delete")) {
                    discard(directory);
                }
            }
        }
    }

    private static void discard(Path directory) throws IOException, InterruptedException {
        try (Stream<Path> files = Files.list(directory)) {
            // A window rolls at most one segment.
            List<Path> newest = files.filter(file -> file.toString().endsWith(".log"))
                    .sorted(Comparator.reverseOrder())
                    .limit(2)
                    .toList();
            for (Path segment : newest) {
                long length = (Files.size(segment) / KEPT_BYTES - 1) * KEPT_BYTES;
                if (length > 0) {
                    Commands.run(List.of(
                            "fallocate", "--punch-hole", "--length", Long.toString(length), segment.toString()));
                }
            }
        }
    }
}
