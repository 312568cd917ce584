package io.gregor.shared.room;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.storage.internals.log.LogManager;
import org.apache.kafka.storage.internals.log.UnifiedLog;

/**
 * How many more logs this process can hold. A log beyond that would end the node, and each later start too. Immutable.
 *
 * @param logs 0 or more
 * @param shortage what runs out first, and the way out
 */
public record LogRoom(long logs, String shortage) {
    private static final Path MAX_MAP_COUNT = Path.of("/proc/sys/vm/max_map_count");

    /** The two indexes of the active segment. */
    private static final int MAPS_PER_LOG = 2;

    /** A third more than an idle partition takes. */
    private static final long HEAP_BYTES_PER_LOG = 24 * 1024;

    /** The same for the metrics of a topic with the longest name. */
    private static final long HEAP_BYTES_PER_TOPIC = 36 * 1024;

    /** Measures the room now, in a time that grows with the number of logs. Any thread may call it. */
    public static LogRoom beside(LogManager manager) {
        Set<UnifiedLog> logs = manager.allLogs();
        long topics = logs.stream()
                .map(log -> log.topicPartition().topic())
                .distinct()
                .count();
        return beside(logs.size(), topics, maxMapCount(), Runtime.getRuntime().maxMemory());
    }

    static LogRoom beside(int logs, long topics, long maxMapCount, long heapBytes) {
        return Stream.of(
                        new LogRoom(OpenFiles.NEW_LOGS.room(), OpenFiles.shortage()),
                        new LogRoom(
                                Math.max(0, maxMapCount * 9 / 10 / MAPS_PER_LOG - logs),
                                "too many mapped files: vm.max_map_count is " + maxMapCount + ", raise it (sysctl)"),
                        new LogRoom(
                                Math.max(0, (heapBytes - topics * HEAP_BYTES_PER_TOPIC) / HEAP_BYTES_PER_LOG - logs),
                                "too little heap: it has " + (heapBytes >> 20) + " MiB, raise -Xmx (KAFKA_HEAP_OPTS)"))
                .min(Comparator.comparingLong(LogRoom::logs))
                .orElseThrow();
    }

    private static long maxMapCount() {
        try {
            // Only a single read returns the whole number.
            return Long.parseLong(Files.readAllLines(MAX_MAP_COUNT).get(0).strip());
        } catch (IOException notLinux) {
            return Integer.MAX_VALUE;
        }
    }
}
