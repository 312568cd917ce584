package io.gregor.dispatch.internal.batch;

import io.gregor.api.Suspendable;
import io.gregor.api.records.FetchedRecords;
import io.gregor.api.records.FilteredRecord;
import io.gregor.api.records.WriteOutcome;
import io.gregor.api.records.WrittenRecords;
import java.time.Duration;
import java.time.Instant;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ProduceResponse.RecordError;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.storage.internals.log.RecordValidationException;
import org.jspecify.annotations.Nullable;

/** One filter's view of a partition, which collects its refusals. Owned by the thread of the call. */
public final class RecordsView implements WrittenRecords, FetchedRecords {
    private static final int REASON_LIMIT = 1_000;
    private static final int ALL_REASONS_LIMIT = 64_000;

    private final DecodedBatches batches;
    private final Origin origin;
    private final Supplier<AbstractConfig> settings;
    private final Suspendable call;
    private final Map<Integer, RecordError> bad = new TreeMap<>();
    private int reasonsLength;
    private @Nullable ApiException refusal;
    private FetchedBatches.@Nullable Stop stop;

    /** The first offset that is hidden from one member of a share group. */
    private long withheldOffset = Long.MAX_VALUE;

    /** Whose records these are. {@code isAcknowledged} is false for a write with {@code acks=0}. Immutable. */
    public record Origin(
            TopicPartition partition,
            RequestContext context,
            @Nullable String shareGroup,
            boolean isAcknowledged,
            Supplier<CompletionStage<WriteOutcome>> outcome) {}

    public RecordsView(DecodedBatches batches, Origin origin, Supplier<AbstractConfig> settings, Suspendable call) {
        this.batches = batches;
        this.origin = origin;
        this.settings = settings;
        this.call = call;
    }

    @Override
    public Iterator<FilteredRecord> iterator() {
        return batches.visible().iterator();
    }

    @Override
    public TopicPartition partition() {
        return origin.partition();
    }

    @Override
    public RequestContext context() {
        return origin.context();
    }

    @Override
    public AbstractConfig settings() {
        return settings.get();
    }

    @Override
    public <T> void suspend(CompletionStage<T> result, Duration timeout, Consumer<? super T> then) {
        call.suspend(result, timeout, then);
    }

    @Override
    public void refuse(Errors error, String reason) {
        requireError(error);
        if (refusal == null) {
            refusal = error.exception(shortened(reason));
        }
    }

    @Override
    public void refuse(FilteredRecord record, String reason) {
        bad.computeIfAbsent((int) batches.own(record).offset(), index -> {
            if (reasonsLength >= ALL_REASONS_LIMIT) {
                return new RecordError(index);
            }
            reasonsLength += shortened(reason).length();
            return new RecordError(index, shortened(reason));
        });
    }

    @Override
    public void refuseFrom(FilteredRecord record, Errors error, String reason) {
        requireError(error);
        stopAt(record, error.exception(shortened(reason)), null);
    }

    @Override
    public void holdFrom(FilteredRecord record, Instant until) {
        stopAt(record, null, Objects.requireNonNull(until, "until"));
    }

    private void stopAt(FilteredRecord record, @Nullable ApiException error, @Nullable Instant until) {
        DecodedRecord own = batches.own(record);
        if (batches.isBeforeFetch(own)) {
            own.hide();
        } else if (own.offset() < stopOffset()) {
            stop = new FetchedBatches.Stop(own.offset(), error, until);
        }
    }

    private void requireError(Errors error) {
        if (error == Errors.NONE) {
            throw new IllegalArgumentException("a refusal needs an error other than NONE: partition=" + partition());
        }
    }

    private long stopOffset() {
        return stop == null ? Long.MAX_VALUE : stop.offset();
    }

    /** Where the filter ends the read, if it does. */
    public Optional<FetchedBatches.Stop> stop() {
        return Optional.ofNullable(stop);
    }

    @Override
    public void drop(FilteredRecord record) {
        if (isTransactional()) {
            throw new IllegalStateException("a transaction must stay whole: partition=" + partition());
        }
        batches.own(record).hide();
    }

    private static String shortened(String reason) {
        return reason.substring(0, Math.min(reason.length(), REASON_LIMIT));
    }

    @Override
    public long producerId() {
        return batches.firstBatch().producerId();
    }

    @Override
    public short producerEpoch() {
        return batches.firstBatch().producerEpoch();
    }

    @Override
    public boolean isTransactional() {
        return batches.firstBatch().isTransactional();
    }

    @Override
    public boolean isAcknowledged() {
        return origin.isAcknowledged();
    }

    @Override
    public CompletionStage<WriteOutcome> outcome() {
        return origin.outcome().get();
    }

    @Override
    public void hide(FilteredRecord record) {
        hideFromGroup(record);
        if (origin.shareGroup() != null) {
            withheldOffset = Math.min(withheldOffset, record.offset());
        }
    }

    @Override
    public void hideFromGroup(FilteredRecord record) {
        batches.own(record).hide();
    }

    @Override
    public Optional<String> shareGroup() {
        return Optional.ofNullable(origin.shareGroup());
    }

    /** Throws the filter's refusal, if it has one. A producer retries a batch that was damaged on its way. */
    public void requirePassed() {
        if (withheldOffset < stopOffset()) {
            refuse(
                    Errors.TOPIC_AUTHORIZATION_FAILED,
                    "a filter hides records from this member, which its share group would lose; use a consumer group");
        }
        if (refusal == null && bad.isEmpty()) {
            return;
        }
        batches.firstBatch().ensureValid();
        if (refusal != null) {
            throw refusal;
        }
        List<RecordError> errors = List.copyOf(bad.values());
        RecordError first = errors.get(0);
        String summary = "a filter refuses " + errors.size() + " of "
                + batches.visible().size() + " records; the first has index=" + first.batchIndex
                + (first.message == null ? "" : ": " + first.message);
        throw new RecordValidationException(new InvalidRecordException(summary), errors);
    }
}
