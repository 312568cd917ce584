package io.gregor.testing;

import io.gregor.api.records.FetchedRecords;
import io.gregor.api.records.FilteredRecord;
import java.time.Instant;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** A consumer's records for unit tests of record filters. It records what the filter does. Owned by the test's thread. */
public final class FakeFetchedRecords extends FakeRecords<FakeFetchedRecords> implements FetchedRecords {
    private final Set<Integer> hidden = new HashSet<>();
    private @Nullable String shareGroup;
    private @Nullable Stop stop;
    private @Nullable Hold hold;
    private long fetchOffset;
    private int withheldIndex = Integer.MAX_VALUE;

    /**
     * A call of {@link #refuseFrom}. Immutable.
     *
     * @param offset of the record that the consumer does not pass
     * @param error what it gets there
     * @param reason the filter's text
     */
    public record Stop(long offset, Errors error, String reason) {}

    /**
     * A call of {@link #holdFrom}. Immutable.
     *
     * @param offset of the record that the consumer does not pass
     * @param until when the filter will let that record pass
     */
    public record Hold(long offset, Instant until) {}

    private FakeFetchedRecords(String topic) {
        super(topic);
    }

    /** Creates what an anonymous consumer fetches from a topic without settings. */
    public static FakeFetchedRecords of(String topic, @Nullable String... values) {
        return new FakeFetchedRecords(topic).add(values);
    }

    /** Makes the consumer a member of a share group. */
    public FakeFetchedRecords shareGroup(String id) {
        shareGroup = id;
        return this;
    }

    /** Has the consumer fetch from this offset, so that the records before it are only the head of its batch. */
    public FakeFetchedRecords fetchOffset(long offset) {
        fetchOffset = offset;
        return this;
    }

    /** The call of {@link #refuseFrom} that counts. Its error is also the {@code refusal()} if no record precedes it. */
    public Optional<Stop> refusedFrom() {
        suspension.checkEnded();
        return Optional.ofNullable(stop);
    }

    @Override
    public void refuseFrom(FilteredRecord record, Errors error, String reason) {
        if (error == Errors.NONE) {
            throw new IllegalArgumentException("error=NONE refuses nothing");
        }
        int index = indexOf(record);
        if (index < fetchOffset) {
            hidden.add(index);
        } else if (index < stopOffset()) {
            stop = new Stop(index, error, reason);
            hold = null;
        }
    }

    /** The call of {@link #holdFrom} that counts. */
    public Optional<Hold> heldFrom() {
        suspension.checkEnded();
        return Optional.ofNullable(hold);
    }

    @Override
    public void holdFrom(FilteredRecord record, Instant until) {
        int index = indexOf(record);
        if (index < fetchOffset) {
            hidden.add(index);
        } else if (index < stopOffset()) {
            hold = new Hold(index, until);
            stop = null;
        }
    }

    private long stopOffset() {
        if (hold != null) {
            return hold.offset();
        }
        return stop == null ? Integer.MAX_VALUE : stop.offset();
    }

    @Override
    @Nullable
    Errors impliedRefusal() {
        if (withheldIndex < stopOffset()) {
            return Errors.TOPIC_AUTHORIZATION_FAILED;
        }
        return stop != null && stop.offset() == fetchOffset ? stop.error() : null;
    }

    @Override
    public Optional<String> shareGroup() {
        return Optional.ofNullable(shareGroup);
    }

    @Override
    public void hide(FilteredRecord record) {
        hideFromGroup(record);
        if (shareGroup != null) {
            withheldIndex = Math.min(withheldIndex, indexOf(record));
        }
    }

    @Override
    public void hideFromGroup(FilteredRecord record) {
        hidden.add(indexOf(record));
    }

    @Override
    FakeFetchedRecords self() {
        return this;
    }

    @Override
    ApiKeys api() {
        return shareGroup == null ? ApiKeys.FETCH : ApiKeys.SHARE_FETCH;
    }

    @Override
    boolean isLeftOut(int index) {
        return hidden.contains(index) || index >= stopOffset();
    }
}
