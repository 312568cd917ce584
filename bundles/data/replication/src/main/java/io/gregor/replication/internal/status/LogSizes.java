package io.gregor.replication.internal.status;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The sizes of some replicas at one time, in bytes. Immutable. */
record LogSizes(long timeMs, Map<ReplicaId, Long> bytes) {
    static LogSizes of(long timeMs, List<PartitionMetadata> partitions, Map<Integer, BrokerLogs> reports) {
        Map<ReplicaId, Long> bytes = new HashMap<>();
        for (PartitionMetadata partition : partitions) {
            reports.forEach((id, logs) ->
                    logs.stored(partition.name()).ifPresent(log -> bytes.put(partition.replica(id), log.bytes())));
        }
        return new LogSizes(timeMs, Map.copyOf(bytes));
    }

    /** The growth in bytes per second; 0 if a size is missing, or if retention has shrunk the log. */
    long rateSince(LogSizes earlier, ReplicaId replica) {
        Long now = bytes.get(replica);
        Long before = earlier.bytes.get(replica);
        return now == null || before == null
                ? 0
                : Math.max(0, now - before) * 1000 / Math.max(1, timeMs - earlier.timeMs);
    }
}
