package io.gregor.shell.internal.topic;

import io.gregor.api.records.RecordDecoder;
import io.gregor.shared.fetch.FetchForUser;
import io.gregor.shell.internal.output.Table;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.MutableRecordBatch;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.common.utils.internals.BufferSupplier;
import org.apache.kafka.common.utils.internals.CloseableIterator;
import org.apache.kafka.image.TopicImage;
import org.jspecify.annotations.Nullable;

/**
 * Reads a few records as a consumer without a group, with {@code read_uncommitted}. Owned by the thread that runs the
 * command.
 */
public final class RecordReader {
    private static final int FETCH_BYTES = 256 * 1024;

    /** A small compressed batch can have a record that does not fit into the node's heap. */
    private static final int LARGEST_RECORD_BYTES = 8 * 1024 * 1024;

    private static final long LIMIT_MS = 30_000;

    private final BrokerCalls calls;
    private final int count;
    private final long deadlineMs;
    private @Nullable RequestContext reader;
    private List<RecordDecoder> decoders = List.of();

    /** Reads up to this many records. */
    public RecordReader(BrokerCalls calls, int count) {
        this.calls = calls;
        this.count = count;
        this.deadlineMs = calls.time().hiResClockMs() + LIMIT_MS;
    }

    /** Shows what a user may see, or with null the broker's principal, in the words of the plugins that know the topic. */
    public RecordReader of(@Nullable RequestContext user, List<RecordDecoder> ofPlugins) {
        reader = user;
        decoders = ofPlugins;
        return this;
    }

    /** The last records, or the first from an offset on. Partitions are merged by time. */
    public Table read(String name, OptionalInt only, OptionalLong from) {
        TopicImage topic = Topics.find(calls.image(), name, only);
        List<TopicPartition> partitions =
                only.isPresent() ? List.of(new TopicPartition(name, only.getAsInt())) : Topics.partitions(topic);
        Map<TopicPartition, Long> firsts = Offsets.first(calls, partitions);
        Map<TopicPartition, Long> ends = Offsets.end(calls, partitions);
        if (ends.isEmpty()) {
            throw new IllegalArgumentException(
                    "topic=" + name + " cannot be read: " + String.join("; ", calls.notes()));
        }
        List<ShownRecord> shown = List.of();
        for (TopicPartition partition : partitions) {
            Long first = firsts.get(partition);
            Long end = ends.get(partition);
            if (first != null && end != null) {
                Span span = new Span(topic, partition, Math.max(first, from.orElse(0)), end);
                List<ShownRecord> all = merge(shown, from.isPresent() ? scan(span, true) : last(span));
                int kept = Math.min(count, all.size());
                shown = from.isPresent() ? all.subList(0, kept) : all.subList(all.size() - kept, all.size());
            }
        }
        return calls.withNotes(ShownRecord.table(shown));
    }

    /** Keeps the order within each list, whatever timestamps the producers have set. */
    private static List<ShownRecord> merge(List<ShownRecord> some, Deque<ShownRecord> more) {
        List<ShownRecord> all = new ArrayList<>();
        for (ShownRecord next : some) {
            while (!more.isEmpty() && more.element().timeMs() < next.timeMs()) {
                all.add(more.remove());
            }
            all.add(next);
        }
        all.addAll(more);
        return all;
    }

    private record Span(TopicImage topic, TopicPartition partition, long first, long end) {}

    /** Transaction markers and compaction leave offsets without records, so this looks further and further back. */
    private Deque<ShownRecord> last(Span span) {
        Deque<ShownRecord> found = new ArrayDeque<>();
        long end = span.end();
        for (long width = count; end > span.first() && found.size() < count && !isLate(); width *= 2) {
            long first = Math.max(span.first(), end - width);
            scan(new Span(span.topic(), span.partition(), first, end), false)
                    .descendingIterator()
                    .forEachRemaining(found::addFirst);
            end = first;
        }
        return found;
    }

    /** Returns the first or the last records of a span. */
    private Deque<ShownRecord> scan(Span span, boolean wantsFirst) {
        Deque<ShownRecord> found = new ArrayDeque<>();
        BooleanSupplier isFull = () -> wantsFirst && found.size() == count;
        long next = span.first();
        while (next < span.end() && !isFull.getAsBoolean() && !isLate()) {
            long asked = next;
            for (MutableRecordBatch batch : fetch(span, asked).batches()) {
                next = Math.max(next, batch.nextOffset());
                if (batch.baseOffset() >= span.end() || batch.isControlBatch() || !fits(span, batch)) {
                    continue;
                }
                try (CloseableIterator<Record> records = batch.streamingIterator(BufferSupplier.NO_CACHING)) {
                    while (records.hasNext() && !isFull.getAsBoolean()) {
                        Record record = records.next();
                        if (record.offset() >= asked && record.offset() < span.end()) {
                            found.add(ShownRecord.of(
                                    span.partition().partition(),
                                    record,
                                    decoded(span, record, true),
                                    decoded(span, record, false)));
                        }
                        if (found.size() > count) {
                            found.remove();
                        }
                    }
                }
            }
            if (next == asked) {
                calls.note("records of " + span.partition() + " from offset " + asked
                        + " are missing: the leader sent none");
                break;
            }
        }
        return found;
    }

    private Optional<String> decoded(Span span, Record record, boolean isKey) {
        ByteBuffer bytes = isKey ? record.key() : record.value();
        try {
            return bytes == null
                    ? Optional.empty()
                    : decoders.stream()
                            .flatMap(one -> one
                                    .decode(
                                            span.topic().name(),
                                            isKey,
                                            bytes.asReadOnlyBuffer(),
                                            List.of(record.headers()))
                                    .stream())
                            .findFirst();
        } catch (RuntimeException | LinkageError ofPlugin) {
            decoders = List.of();
            calls.note("records are not decoded: " + ofPlugin.getMessage());
            return Optional.empty();
        }
    }

    private boolean fits(Span span, MutableRecordBatch batch) {
        try (CloseableIterator<Record> sizes = batch.skipKeyValueIterator(BufferSupplier.NO_CACHING)) {
            while (sizes.hasNext()) {
                if (sizes.next().sizeInBytes() > LARGEST_RECORD_BYTES) {
                    calls.note("offsets " + batch.baseOffset() + " to " + batch.lastOffset() + " of " + span.partition()
                            + " are missing: a record is larger than limitBytes=" + LARGEST_RECORD_BYTES);
                    return false;
                }
            }
        }
        return true;
    }

    private boolean isLate() {
        boolean isLate = calls.time().hiResClockMs() > deadlineMs;
        if (isLate) {
            calls.note("records are missing: reading took limitMs=" + LIMIT_MS + ", choose a --partition");
        }
        return isLate;
    }

    private MemoryRecords fetch(Span span, long offset) {
        FetchRequest.PartitionData wanted = new FetchRequest.PartitionData(
                span.topic().id(), offset, FetchRequest.INVALID_LOG_START_OFFSET, FETCH_BYTES, Optional.empty());
        FetchResponseData response = calls.call(
                        Topics.leader(span.topic(), span.partition().partition()),
                        FetchForUser.of(
                                reader,
                                FetchRequest.Builder.forConsumer(
                                        ApiKeys.FETCH.latestVersion(false), 0, 0, Map.of(span.partition(), wanted))),
                        FetchResponse.class,
                        BrokerCalls.READ_TIMEOUT_MS)
                .data();
        String failed = "partition=" + span.partition() + " cannot be read";
        BrokerCalls.require(response.errorCode(), null, failed);
        if (response.responses().isEmpty()) {
            throw new IllegalArgumentException(failed + ": a quota throttles this broker's principal, see quota:list");
        }
        FetchResponseData.PartitionData data =
                response.responses().get(0).partitions().get(0);
        BrokerCalls.require(data.errorCode(), null, failed);
        return (MemoryRecords) FetchResponse.recordsOrFail(data);
    }
}
