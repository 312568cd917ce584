package io.gregor.handlers.data.internal;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.TopicIdPartition;

/**
 * Remembers from one fetch of a connection to its next how far {@link ReadAhead} has got. The consumer cannot know that,
 * and asks for the same offset again. A forgotten gap is only read once more. Shared: any thread.
 */
public final class PassedGaps {
    /** Closed connections leave their entries behind, so all are dropped at this number. */
    private static final int MAX_GAPS = 10_000;

    private final Map<Reader, Gap> gaps = new ConcurrentHashMap<>();

    private record Reader(String connectionId, TopicIdPartition partition) {}

    private record Gap(long fromOffset, long nextOffset) {}

    /** Notes that the consumer gets no record from the first offset up to the second, exclusive. */
    void put(String connectionId, TopicIdPartition partition, long fromOffset, long nextOffset) {
        if (gaps.size() >= MAX_GAPS) {
            gaps.clear();
        }
        gaps.put(new Reader(connectionId, partition), new Gap(fromOffset, nextOffset));
    }

    /** Returns the offset at which to read for this fetch offset, and forgets the gap. */
    long take(String connectionId, TopicIdPartition partition, long fetchOffset) {
        Gap gap = gaps.remove(new Reader(connectionId, partition));
        return gap != null && gap.fromOffset() == fetchOffset ? gap.nextOffset() : fetchOffset;
    }
}
