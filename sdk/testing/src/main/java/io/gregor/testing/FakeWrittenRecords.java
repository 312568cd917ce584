package io.gregor.testing;

import io.gregor.api.records.FilteredRecord;
import io.gregor.api.records.WriteOutcome;
import io.gregor.api.records.WrittenRecords;
import java.util.Collections;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** A producer's batch for unit tests of record filters. It records what the filter does. Owned by the test's thread. */
public final class FakeWrittenRecords extends FakeRecords<FakeWrittenRecords> implements WrittenRecords {
    private final Map<Integer, String> reasons = new TreeMap<>();
    private final Set<Integer> dropped = new HashSet<>();
    private final CompletableFuture<WriteOutcome> outcome = new CompletableFuture<>();
    private long producerId = -1;
    private short producerEpoch = -1;
    private int baseSequence = -1;
    private boolean isTransactional;
    private boolean isAcknowledged = true;

    private FakeWrittenRecords(String topic) {
        super(topic);
    }

    /** Creates the batch of an anonymous producer without idempotence, for a topic without settings. */
    public static FakeWrittenRecords of(String topic, @Nullable String... values) {
        return new FakeWrittenRecords(topic).add(values);
    }

    /** Makes the producer idempotent. The first record has the given sequence number. */
    public FakeWrittenRecords producer(long id, int epoch, int sequence) {
        producerId = id;
        producerEpoch = (short) epoch;
        baseSequence = sequence;
        return this;
    }

    /** Makes the batch part of a transaction, and the producer idempotent if it is not. */
    public FakeWrittenRecords transactional() {
        isTransactional = true;
        return producerId < 0 ? producer(0, 0, 0) : this;
    }

    /** Makes the producer write with {@code acks=0}. */
    public FakeWrittenRecords unacknowledged() {
        isAcknowledged = false;
        return this;
    }

    @Override
    public boolean isAcknowledged() {
        return isAcknowledged;
    }

    @Override
    public CompletionStage<WriteOutcome> outcome() {
        return outcome.minimalCompletionStage();
    }

    /** Gives the batch its outcome, and runs the filter's callbacks on this thread. Only the first outcome counts. */
    public FakeWrittenRecords end(WriteOutcome ending) {
        outcome.complete(ending);
        return this;
    }

    /** The reason of each record that the filter has refused, by its index. */
    public Map<Integer, String> reasons() {
        suspension.checkEnded();
        return Collections.unmodifiableMap(reasons);
    }

    @Override
    public void refuse(FilteredRecord record, String reason) {
        reasons.putIfAbsent(indexOf(record), reason);
        refuse(Errors.INVALID_RECORD, reason);
    }

    @Override
    public void drop(FilteredRecord record) {
        if (isTransactional) {
            throw new IllegalStateException("a transaction must stay whole");
        }
        dropped.add(indexOf(record));
    }

    @Override
    public long producerId() {
        return producerId;
    }

    @Override
    public short producerEpoch() {
        return producerEpoch;
    }

    @Override
    public boolean isTransactional() {
        return isTransactional;
    }

    @Override
    FakeWrittenRecords self() {
        return this;
    }

    @Override
    ApiKeys api() {
        return ApiKeys.PRODUCE;
    }

    @Override
    boolean isLeftOut(int index) {
        return reasons.containsKey(index) || dropped.contains(index);
    }

    @Override
    int baseSequence() {
        return baseSequence;
    }
}
