package io.gregor.shared.fetch;

import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import org.apache.kafka.common.message.FetchResponseData.AbortedTransaction;
import org.apache.kafka.common.record.internal.RecordBatch;

/** Tells which batches of one read belong to aborted transactions. Owned by the reading thread. */
public final class AbortedBatches {
    private final Queue<AbortedTransaction> coming =
            new PriorityQueue<>(1, Comparator.comparingLong(AbortedTransaction::firstOffset));
    private final Set<Long> producers = new HashSet<>();

    public AbortedBatches(List<AbortedTransaction> aborted) {
        coming.addAll(aborted);
    }

    /** Call it for each batch, in log order. A marker does not count as aborted. */
    public boolean isAborted(RecordBatch batch) {
        while (!coming.isEmpty() && coming.peek().firstOffset() <= batch.lastOffset()) {
            producers.add(coming.remove().producerId());
        }
        if (batch.isControlBatch()) {
            producers.remove(batch.producerId());
        }
        return batch.isTransactional() && producers.contains(batch.producerId());
    }
}
