package io.gregor.dispatch.internal.records;

import io.gregor.api.records.RecordFilter;
import io.gregor.api.records.WriteOutcome;
import io.gregor.dispatch.internal.batch.DecodedBatches;
import io.gregor.dispatch.internal.batch.FetchedBatches;
import io.gregor.dispatch.internal.batch.LargeBatchTurns;
import io.gregor.dispatch.internal.batch.RecordsView;
import io.gregor.dispatch.internal.filter.BoundFilter;
import io.gregor.dispatch.internal.filter.FilterCall;
import io.gregor.dispatch.internal.filter.FilterCall.Outcome;
import io.gregor.dispatch.internal.filter.FilterWaits;
import io.gregor.dispatch.internal.request.DispatchedRequest;
import io.gregor.dispatch.internal.request.UnacknowledgedProducers;
import io.gregor.internal.dispatch.RecordFilters.Batches;
import io.gregor.internal.dispatch.RecordFilters.GapEnd;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.function.IntFunction;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.KafkaStorageException;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Records;
import org.apache.kafka.common.requests.ShareFetchRequest;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.storage.internals.log.RecordValidationException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs one partition through its record filters. Owned by the thread that works on its {@link RecordExecution}. */
final class PartitionExecution implements FilterCall.Owner, LargeBatchTurns.Waiter {
    /** Why {@link #proceed} has returned. */
    enum Progress {
        FINISHED,
        SUSPENDED,
        ABANDONED,
        /** The processor has decided to serve the request itself, but a batch is large or a filter is not brief. */
        NEEDS_HANDLER_THREAD
    }

    private static final Logger LOGGER = LoggerFactory.getLogger(PartitionExecution.class);
    private final RecordExecution execution;
    private final DispatchedRequest request;
    private final String topic;
    private final List<BoundFilter> passed = new ArrayList<>(2);
    private RequestRecordFilters filters;
    private Batches batches;
    private @Nullable DecodedBatches decoded;
    private @Nullable FetchedBatches fetched;
    private @Nullable Running running;
    private @Nullable AskedOutcome asked;
    private boolean isPostponed;
    private boolean isLost;

    /** Whether the records take more than a thread may decode without a {@link LargeBatchTurns turn}. */
    private boolean isLarge;

    /** Why the batch cannot be decoded. */
    private @Nullable ApiException unreadable;

    /** Ends an attempt to decode. */
    private static final class Undecoded extends RuntimeException {
        private static final long serialVersionUID = 1;

        private final ApiException fault;

        Undecoded(ApiException fault) {
            super(null, null, false, false);
            this.fault = fault;
        }
    }

    private record Running(FilterCall call, RecordsView view, DecodedBatches records) {}

    PartitionExecution(RecordExecution execution, RequestRecordFilters filters, Batches batches) {
        this.execution = execution;
        this.request = filters.request();
        this.topic = batches.partition().topic();
        this.filters = filters;
        this.batches = batches;
    }

    /** The result, once the partition has finished. */
    Batches batches() {
        return isPostponed ? new Batches(batches.partition(), MemoryRecords.EMPTY, List.of(), null) : batches;
    }

    String topic() {
        return topic;
    }

    /** Whether it has finished unread, because the fetch had its fill. It may then proceed once more. */
    boolean isPostponed() {
        return isPostponed;
    }

    /** Starts, or continues after a wait or a lost thread. Never throws. */
    Progress proceed() {
        isPostponed = false;
        try {
            return batches.refusal() == null ? run() : Progress.FINISHED;
        } catch (RecordValidationException refused) {
            return refuse(refused);
        } catch (ApiException refused) {
            return refuse(new RecordValidationException(refused, List.of()));
        } catch (RuntimeException fault) {
            LOGGER.error("records could not be filtered: partition={} {}", batches.partition(), request, fault);
            return refuse(new RecordValidationException(Errors.UNKNOWN_SERVER_ERROR.exception(), List.of()));
        }
    }

    /** Kafka's reader has one error for a record that is too large and for a damaged one, so both get a second attempt. */
    private Progress run() {
        try {
            return isLarge && !isLost ? runInTurn() : runFilters();
        } catch (Undecoded failed) {
            if (isLarge) {
                unreadable = failed.fault;
            } else {
                isLarge = true;
                request.response().onCompleted(() -> turns().leave(this));
            }
            restart();
            return execution.isLent() ? Progress.NEEDS_HANDLER_THREAD : run();
        }
    }

    /** A filter that waits gives up the turn, because {@link FilterWaits} counts its records. */
    private Progress runInTurn() {
        if (!turns().enter(this)) {
            return Progress.SUSPENDED;
        }
        try {
            return runFilters();
        } finally {
            turns().leave(this);
        }
    }

    private LargeBatchTurns turns() {
        return filters.registry().turns();
    }

    private <T> T decoding(IntFunction<T> withinBytes) {
        try {
            return withinBytes.apply(
                    isLarge
                            ? DecodedBatches.BATCH_LIMIT_BYTES
                            : filters.registry().room().decodableBytes());
        } catch (KafkaStorageException ofTheDisk) {
            throw ofTheDisk;
        } catch (ApiException fault) {
            throw new Undecoded(fault);
        }
    }

    private Progress runFilters() {
        Progress progress = null;
        Running interrupted = running;
        if (interrupted != null) {
            if (isLost) {
                throw filters.unavailable(topic, interrupted.call().filter(), "did not return");
            }
            progress = after(interrupted, interrupted.call().resume());
        }
        while (progress == null) {
            BoundFilter filter = next();
            progress = filter == null ? finish() : call(filter);
        }
        return progress;
    }

    private @Nullable BoundFilter next() {
        String closure = filters.closure(topic);
        if (closure != null) {
            throw filters.retriable(closure);
        }
        for (BoundFilter filter : filters.of(topic)) {
            if (!passed.contains(filter)) {
                return filter;
            }
        }
        return null;
    }

    /** Like the methods that it calls, returns null to go on with the next filter. */
    private @Nullable Progress call(BoundFilter filter) {
        if (execution.isLent() && !filter.isBrief()) {
            return Progress.NEEDS_HANDLER_THREAD;
        }
        if (!(filter.inService(request.apiKey()) instanceof RecordFilter object)) {
            return filter.isUsed() ? bypass(filter, "is out") : restart();
        }
        if (!filters.isCalled(filter)) {
            return pass(filter);
        }
        if (!filters.isWrite()
                && fetched == null
                && !isLarge
                && execution.budget().isSpent()) {
            isPostponed = true;
            return Progress.FINISHED;
        }
        if (!filters.isWrite() && fetched == null && execution.budget().lacksRoomFor(topic)) {
            end(MemoryRecords.EMPTY, null, null);
            return Progress.FINISHED;
        }
        if (decoded().visible().isEmpty() && unreadable == null) {
            return pass(filter);
        }
        FilterCall call = new FilterCall(filter, request, filters.registry(), this);
        String group = request.parsedBody() instanceof ShareFetchRequest share
                ? share.data().groupId()
                : null;
        RecordsView view = new RecordsView(
                decoded(),
                new RecordsView.Origin(
                        batches.partition(),
                        filters.client(),
                        group,
                        !UnacknowledgedProducers.isUnacknowledged(request.parsedBody()),
                        this::outcome),
                () -> filters.topics().settings(filter, object, topic),
                call);
        Running begun = new Running(call, view, decoded());
        running = begun;
        return after(begun, call.run(new RecordCall(filters, filter, object, view, decoded(), unreadable), true));
    }

    private @Nullable Progress after(Running ended, Outcome outcome) {
        BoundFilter filter = ended.call().filter();
        return switch (outcome) {
            case RETURNED -> {
                ended.view().requirePassed();
                ended.records().commit();
                if (filters.isWrite()
                        && ended.records().visible().isEmpty()
                        && unreadable == null
                        && !filter.settings().check().isEmpty()) {
                    filter.noteRefusal(request, batches.partition());
                }
                FetchedBatches.Stop stop = ended.view().stop().orElse(null);
                if (fetched != null && stop != null && fetched.stopAt(stop)) {
                    yield reached(stop);
                }
                running = null;
                yield pass(filter);
            }
            case THREW -> bypass(filter, "failed");
            case UNANSWERED -> bypass(filter, "waited in vain");
            case NO_ROOM -> throw filters.unavailable(topic, filter, "has no room to wait");
            case LEFT -> restart();
            case SUSPENDED -> Progress.SUSPENDED;
            case ABANDONED -> Progress.ABANDONED;
        };
    }

    private Progress reached(FetchedBatches.Stop stop) {
        if (stop.error() != null) {
            throw stop.error();
        }
        request.ensureNotes().holdUntil(Objects.requireNonNull(stop.until()));
        end(MemoryRecords.EMPTY, null, null);
        return Progress.FINISHED;
    }

    private CompletionStage<WriteOutcome> outcome() {
        asked = asked == null ? new AskedOutcome(request) : asked;
        return asked.forFilter();
    }

    private @Nullable Progress pass(BoundFilter filter) {
        passed.add(filter);
        return null;
    }

    private @Nullable Progress bypass(BoundFilter filter, String why) {
        if (filter.settings().isClosed()) {
            throw filters.unavailable(topic, filter, why);
        }
        if (running != null) {
            running.records().rollBack();
            running = null;
        }
        return pass(filter);
    }

    /** Begins again with the original records, because a new version may divide its work differently among its filters. */
    private @Nullable Progress restart() {
        decoded = null;
        fetched = null;
        running = null;
        if (asked != null) {
            asked.repeat();
            asked = null;
        }
        passed.clear();
        filters = filters.current();
        return null;
    }

    private DecodedBatches decoded() {
        if (filters.isWrite()) {
            if (decoded == null) {
                decoded = unreadable == null
                        ? decoding(limitBytes -> DecodedBatches.written(batches.records(), limitBytes))
                        : DecodedBatches.unread(batches.records());
            }
            return decoded;
        }
        if (fetched == null) {
            fetched = unreadable == null
                    ? decoding(limitBytes -> execution.budget().decode(batches, limitBytes))
                    : execution.budget().unread(batches);
        }
        return fetched.decoded();
    }

    private @Nullable Progress finish() {
        if (decoded != null) {
            end(decoded.encode(), null, null);
        } else if (fetched != null) {
            FetchedBatches read = fetched;
            if (decoding(asBefore -> execution.budget().nextPart(read))) {
                passed.clear();
                return null;
            }
            FetchedBatches.Result sent = execution.budget().send(read, topic);
            end(sent.records(), sent.gapEnd(), null);
        }
        return Progress.FINISHED;
    }

    /** A refused write keeps its batch, by whose sequence the log recognizes a retry. */
    private Progress refuse(RecordValidationException refusal) {
        if (running != null) {
            running.call().filter().noteRefusal(request, null);
        }
        end(filters.isWrite() ? batches.records() : MemoryRecords.EMPTY, null, refusal);
        return Progress.FINISHED;
    }

    private void end(Records records, @Nullable GapEnd gapEnd, @Nullable RecordValidationException refusal) {
        batches = new Batches(
                batches.partition(),
                records,
                List.of(),
                refusal,
                refusal == null && decoded != null && decoded.hasGaps(),
                gapEnd,
                asked);
        decoded = null;
        fetched = null;
        running = null;
    }

    /** Takes the records out of a lent buffer. */
    void copyRecords() {
        MemoryRecords copy = MemoryRecords.readableRecords(
                ByteBuffer.wrap(Utils.toArray(((MemoryRecords) batches.records()).buffer())));
        batches = new Batches(
                batches.partition(), copy, List.of(), batches.refusal(), batches.hasGaps(), null, batches.watcher());
        if (decoded != null && unreadable != null) {
            decoded = DecodedBatches.unread(copy);
        } else if (decoded != null) {
            decoded.moveTo(copy);
        }
    }

    @Override
    public void wake(FilterCall call) {
        execution.wake(this);
    }

    @Override
    public void turnHasCome() {
        execution.wake(this);
    }

    @Override
    public void lost(FilterCall call) {
        isLost = true;
        turns().leave(this);
        execution.takeOver();
    }

    @Override
    public long heldBytes() {
        return fetched == null ? decoded().heapBytes() : fetched.heapBytes();
    }
}
