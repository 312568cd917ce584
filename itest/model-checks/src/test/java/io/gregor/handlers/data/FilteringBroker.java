package io.gregor.handlers.data;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gregor.api.Request;
import io.gregor.api.records.FilteredRecord;
import io.gregor.dispatch.internal.batch.DecodedBatches;
import io.gregor.dispatch.internal.batch.FetchedBatches;
import io.gregor.dispatch.internal.batch.RecordsView;
import io.gregor.internal.dispatch.RecordFilters;
import io.gregor.internal.metadata.ServedMetadata;
import io.gregor.internal.replication.Replicas;
import io.gregor.internal.replication.Replicas.PartitionFetch;
import io.gregor.testing.Fake;
import io.gregor.testing.FakeAuthorization;
import io.gregor.testing.FakeFetchedRecords;
import io.gregor.testing.FakeNodeConfig;
import io.gregor.testing.FakeRequest;
import io.gregor.testing.ManualTime;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.metadata.MetadataCache;
import org.apache.kafka.server.FetchManager;
import org.apache.kafka.server.FetchSession.FetchSessionCache;
import org.apache.kafka.server.FetchSessionCacheShard;
import org.apache.kafka.server.storage.log.FetchParams;
import org.apache.kafka.server.storage.log.FetchPartitionData;
import org.apache.kafka.storage.internals.log.FetchDataInfo;
import org.apache.kafka.storage.internals.log.RecordValidationException;
import org.apache.kafka.storage.log.metrics.BrokerTopicStats;

/**
 * The real Fetch handler on one log, with the real decoding and encoding around a filter. All runs on the test's thread,
 * and a wait only moves the clock.
 */
final class FilteringBroker {
    static final Errors REFUSAL = Errors.POLICY_VIOLATION;

    private static final FetchManager SESSIONS = new FetchManager(
            new ManualTime(), new FetchSessionCache(List.of(new FetchSessionCacheShard(1, 1, Integer.MAX_VALUE, 0))));
    private static final FakeNodeConfig CONFIG = FakeNodeConfig.of();
    private static final FakeFetchedRecords CALL = FakeFetchedRecords.of("t");

    final ManualTime time = new ManualTime();

    /** How often a read has found nothing, and has waited. */
    int waitsAtTheEnd;

    /** Whether the filter shows all records now, for a reason that the broker cannot see. */
    boolean showsAll;

    /** What happens while a fetch waits at the end of the log. */
    Runnable duringWait = () -> {};

    /** The topic's filter. */
    Filter filter;

    private final RandomLog log;
    private final Settings settings;
    private final FetchHandler handler;

    /** What the topic's filter does. */
    enum Filter {
        NONE,
        OBSERVES,
        SKIPS_UNREADABLE,
        FAILS_AT_UNREADABLE;

        /** What a consumer gets for a stored value; null for nothing. */
        String shown(String value) {
            if (this == NONE || this == OBSERVES || value.equals(RandomLog.VISIBLE)) {
                return value;
            }
            return value.equals(RandomLog.MASKED) ? "*" : null;
        }

        boolean failsAt(String value) {
            return this == FAILS_AT_UNREADABLE && value.equals(RandomLog.UNREADABLE);
        }
    }

    /**
     * How the broker reads.
     *
     * @param readMs how long the filter takes for one read
     * @param decodedBytes the heap for the decoded records of one read
     * @param copyBytes the heap for a copy of stored batches
     */
    record Settings(Filter filter, int readMs, long decodedBytes, int copyBytes) {}

    FilteringBroker(RandomLog log, Settings settings, BrokerTopicStats stats) {
        this.log = log;
        this.settings = settings;
        this.filter = settings.filter();
        Replicas replicas = Fake.of(Replicas.class, (proxy, method, arguments) -> switch (method.getName()) {
            case "fetch" -> read((FetchParams) arguments[0], arguments[1], arguments[2]);
            case "fetchSessions" -> SESSIONS;
            case "topicStats" -> stats;
            default -> throw Fake.unexpected(method.getName());
        });
        MetadataCache cache = Fake.of(MetadataCache.class, Map.of("contains", true));
        ServedMetadata metadata = Fake.of(ServedMetadata.class, Map.of("image", MetadataImage.EMPTY, "cache", cache));
        handler = new FetchHandler(replicas, metadata, new FakeAuthorization(), CONFIG, time);
    }

    PartitionData fetch(FetchRequest body, RequestContext client) {
        FakeRequest fake = new FakeRequest(body);
        long receivedNs = time.nanoseconds();
        long receivedMs = time.milliseconds();
        Class<?>[] types = {Request.class, RecordFilters.Source.class};
        handler.handle((Request) Proxy.newProxyInstance(
                getClass().getClassLoader(), types, (proxy, method, arguments) -> switch (method.getName()) {
                    case "context" -> client;
                    case "receivedNs" -> receivedNs;
                    case "recordFilters" -> filter == Filter.NONE ? null : new Filters();
                    case "reserveHeap" -> Math.min(settings.copyBytes(), (int) arguments[1]);
                    case "afterBackoff" -> {
                        time.advanceMs(Math.max(0, receivedMs + (int) arguments[0] - time.milliseconds()));
                        ((Runnable) arguments[1]).run();
                        yield null;
                    }
                    default -> method.invoke(fake, arguments);
                }));
        return fake.answer(FetchResponse.class)
                .data()
                .responses()
                .get(0)
                .partitions()
                .get(0);
    }

    @SuppressWarnings("unchecked")
    private Runnable read(FetchParams params, Object requested, Object done) throws IOException {
        FetchRequest.PartitionData wanted =
                ((List<PartitionFetch>) requested).get(0).request();
        FetchDataInfo read = log.read(wanted.fetchOffset, wanted.maxBytes, params.isolation);
        if (read.records.sizeInBytes() == 0) {
            waitsAtTheEnd++;
            time.advanceMs(params.maxWaitMs);
            duringWait.run();
            read = log.read(wanted.fetchOffset, wanted.maxBytes, params.isolation);
        }
        ((Consumer<List<FetchPartitionData>>) done)
                .accept(List.of(new FetchPartitionData(
                        Errors.NONE,
                        log.endOffset(),
                        0,
                        read.records,
                        Optional.empty(),
                        OptionalLong.of(log.endOffset()),
                        read.abortedTransactions,
                        OptionalInt.empty(),
                        false)));
        return null;
    }

    private final class Filters implements RecordFilters {
        private final List<Filter> rules = List.of(filter);

        @Override
        public List<?> rulesOf(String topic) {
            return rules;
        }

        @Override
        public boolean covers(String topic) {
            return true;
        }

        @Override
        public boolean areBrief(String topic) {
            return false;
        }

        @Override
        public boolean isUnavailable(String topic) {
            return false;
        }

        @Override
        public void filter(List<Batches> partitions, Consumer<List<Batches>> done) {
            filterFrom(Map.of(), partitions, done);
        }

        @Override
        public void filterFrom(Map<TopicPartition, Long> offsets, List<Batches> stored, Consumer<List<Batches>> done) {
            done.accept(stored.stream()
                    .map(one -> filtered(one, offsets.get(one.partition())))
                    .toList());
        }

        private Batches filtered(Batches stored, long offset) {
            time.advanceMs(settings.readMs());
            var limits = new FetchedBatches.Limits(
                    Long.MAX_VALUE, settings.decodedBytes(), DecodedBatches.BATCH_LIMIT_BYTES);
            FetchedBatches read = new FetchedBatches(stored.records(), stored.aborted(), offset, limits);
            try {
                do {
                    filterPart(read);
                } while (read.nextPart());
            } catch (ApiException stop) {
                return new Batches(
                        stored.partition(),
                        MemoryRecords.EMPTY,
                        List.of(),
                        new RecordValidationException(stop, List.of()));
            }
            FetchedBatches.Result result = read.result();
            return new Batches(stored.partition(), result.records(), List.of(), null, false, result.gapEnd(), null);
        }

        private void filterPart(FetchedBatches read) {
            RecordsView view = new RecordsView(
                    read.decoded(),
                    new RecordsView.Origin(CALL.partition(), CALL.context(), null, true, CompletableFuture::new),
                    CALL::settings,
                    CALL);
            for (FilteredRecord record : view) {
                String value = UTF_8.decode(record.value()).toString();
                String shown = showsAll ? value : filter.shown(value);
                if (filter.failsAt(value)) {
                    view.refuseFrom(record, REFUSAL, "unreadable");
                } else if (shown == null) {
                    view.hide(record);
                } else if (!shown.equals(value)) {
                    record.replaceValue(UTF_8.encode(shown));
                }
            }
            read.decoded().commit();
            view.stop().filter(read::stopAt).ifPresent(reached -> {
                throw reached.error();
            });
        }
    }
}
