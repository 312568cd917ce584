package io.gregor.dispatch.internal.filter;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gregor.api.RequestFilter;
import io.gregor.api.records.FetchedRecords;
import io.gregor.api.records.FilteredRecords;
import io.gregor.api.records.RecordFilter;
import io.gregor.api.records.WrittenRecords;
import io.gregor.dispatch.internal.Frames;
import io.gregor.dispatch.internal.request.DispatchedRequest;
import io.gregor.internal.dispatch.RecordFilters;
import io.gregor.internal.dispatch.RecordFilters.Batches;
import io.gregor.internal.plugin.ServingState;
import io.gregor.shared.topics.PluginTopicConfigs;
import io.gregor.testing.FakeBundle;
import io.gregor.testing.FakeReference;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.metadata.TopicRecord;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.ProduceResponse;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.image.MetadataDelta;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.image.MetadataProvenance;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The handler of these tests passes the records "a" and "b" of each topic to the filters. */
class RecordFiltersTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    private final FilterFixture node = new FilterFixture();
    private final List<Batches> given = new ArrayList<>();
    private final List<Batches> results = new ArrayList<>();
    private MetadataImage image = MetadataImage.EMPTY;
    private RecordFilters filters;
    private boolean isInline;

    @BeforeEach
    void serve() {
        node.services.add(
                request -> {
                    if (isInline) {
                        ((DispatchedRequest) request).response().markInline();
                    }
                    filters = ((RecordFilters.Source) request).recordFilters(image);
                    if (filters != null) {
                        filters.filter(given, results::addAll);
                    }
                },
                0,
                ApiKeys.PRODUCE.id,
                ApiKeys.FETCH.id);
    }

    @AfterEach
    void close() {
        node.filters.registry.close();
    }

    @Test
    void otherTopicsAndTheOtherDirectionAreNotTouched() {
        write("t");
        assertThat(filters).isNull();
        add(onWrite(records -> append(records, "!")));

        assertThat(write("t", "other")).containsExactly("a! b!", "a b");

        assertThat(results.get(1)).isSameAs(given.get(1));
        assertThat(filters.covers("other")).isFalse();
        assertThat(node.services.registry.table().find(ApiKeys.PRODUCE.id).filters())
                .isNull();
        read("t");
        assertThat(filters.covers("t")).isFalse();
    }

    @Test
    void writesPassTheHighestRankingFirstAndReadsLast() {
        add(onBoth(records -> append(records, "1")), "service.ranking", 1);
        add(onBoth(records -> append(records, "2")), "service.ranking", 2);

        assertThat(write("t")).containsExactly("a21 b21");
        assertThat(read("t")).containsExactly("a12 b12");
    }

    @Test
    void refusalNamesEachBadRecordAndSparesTheOtherPartitions() {
        add(onWrite(records -> records.forEach(record -> {
            if (record.offset() == 1 && records.partition().topic().equals("t1")) {
                records.refuse(record, "bad");
            }
        })));

        assertThat(write("t1", "t2")).containsExactly("INVALID_RECORD", "a b");
        assertThat(results.get(0).refusal().recordErrors()).containsExactly(new ProduceResponse.RecordError(1, "bad"));
    }

    @Test
    void exceptionsAreRetriableAndDoNotDisableTheFilter() {
        add(
                onBoth(records -> {
                    if (records.partition().topic().equals("t-poison")) {
                        throw new IllegalStateException("poison");
                    }
                }),
                "filter.faults",
                1);

        assertThat(write("t-poison", "t")).containsExactly("NOT_ENOUGH_REPLICAS", "a b");
        assertThat(read("t-poison", "t")).containsExactly("REPLICA_NOT_AVAILABLE", "a b");
    }

    @Test
    void openFilterThatThrowsLosesOnlyItsOwnChanges() {
        add(onWrite(records -> append(records, "1")));
        add(
                onWrite(records -> {
                    append(records, "2");
                    throw new IllegalStateException("broken");
                }),
                "filter.fails",
                "open");

        assertThat(write("t")).containsExactly("a1 b1");
    }

    @Test
    void partitionsWaitAtTheSameTimeAndKeepTheirOrder() {
        List<CompletableFuture<String>> asked = new ArrayList<>();
        add(onWrite(records -> {
            CompletableFuture<String> result = new CompletableFuture<>();
            asked.add(result);
            records.suspend(result, TIMEOUT, suffix -> append(records, suffix));
        }));
        assertThat(write("t1", "t2", "t3")).isEmpty();

        asked.get(2).complete("3");
        asked.get(0).complete("1");
        node.runOne();
        assertThat(node.channel.isEmpty()).as("one thread works on the request").isTrue();
        node.filters.passMs(TIMEOUT.toMillis());
        node.runOne();

        assertThat(results()).containsExactly("a1 b1", "NOT_ENOUGH_REPLICAS", "a3 b3");
    }

    @Test
    void recordsPassAllFiltersOfOneVersionWhenThePluginIsReplacedDuringAWait() {
        FakeBundle old = new FakeBundle(5, "plugin");
        FakeBundle next = new FakeBundle(6, "plugin");
        Object[] nameless = {"component.name", "", "filter.name", "test", "topic", "t"};
        CompletableFuture<String> result = new CompletableFuture<>();
        node.filters.add(
                old.bundle(),
                onWrite(records -> records.suspend(result, TIMEOUT, suffix -> append(records, suffix))),
                0,
                nameless);
        node.filters.add(old.bundle(), onWrite(records -> append(records, "2")), 0, nameless);
        write("t");
        node.services.servingStates.replace(Map.of(old.id(), ServingState.REPLACED));
        node.filters.add(next.bundle(), onWrite(records -> append(records, "3")), 0, nameless);
        node.filters.add(next.bundle(), onWrite(records -> append(records, "4")), 0, nameless);

        result.complete("1");
        node.runOne();

        assertThat(results()).containsExactly("a34 b34");
    }

    @Test
    void callThatHangsClosesItsTopicsForAPauseAndTheOthersGoOn() {
        AtomicBoolean hangs = new AtomicBoolean(true);
        add(
                onWrite(records -> {
                    if (hangs.getAndSet(false)) {
                        node.filters.passMs(1_000);
                        await().until(() -> !node.channel.isEmpty());
                    }
                }),
                "filter.time.ms",
                20,
                "filter.limit.ms",
                20);

        assertThat(CompletableFuture.supplyAsync(() -> write("t1", "other", "t2"), work -> new Thread(work).start())
                        .join())
                .isEmpty();
        node.runOne();

        assertThat(results()).containsExactly("NOT_ENOUGH_REPLICAS", "a b", "NOT_ENOUGH_REPLICAS");
        assertThat(filters.isUnavailable("t1")).isTrue();
        node.filters.passMs(5_000);
        assertThat(write("t1")).containsExactly("a b");
    }

    @Test
    void processorCallsOnlyABriefFilterAndKeepsItsBuffer() {
        add(onWrite(records -> append(records, "1")), "filter.brief", true);
        write("t");
        isInline = true;
        assertThat(write("t")).containsExactly("a1 b1");
        add(onWrite(records -> append(records, "2")));

        assertThat(write("other", "t")).isEmpty();
        given.forEach(
                lent -> Arrays.fill(((MemoryRecords) lent.records()).buffer().array(), (byte) 0));
        node.runOne();

        assertThat(results()).containsExactly("a b", "a12 b12");
    }

    @Test
    void briefFilterMustNotSuspend() {
        add(onWrite(records -> records.suspend(new CompletableFuture<>(), TIMEOUT, never -> {})), "filter.brief", true);

        assertThat(write("t")).containsExactly("NOT_ENOUGH_REPLICAS");
    }

    @Test
    void guardedTopicIsServedOnlyWhileItsFilterIsThere() {
        set("guarded", "filter.test.suffix", "?");
        set("plain", "plugin.absent.key", "value");
        assertThat(write("guarded", "plain")).containsExactly("NOT_ENOUGH_REPLICAS", "a b");
        assertThat(results.get(0).refusal().invalidException()).hasMessageContaining("needs the record filter test");

        var filter = add(onBoth(
                records -> append(records, records.settings().originalsStrings().get("filter.test.suffix"))));

        assertThat(read("guarded")).containsExactly("a? b?");
        node.filters.remove(filter);
        assertThat(read("guarded")).containsExactly("REPLICA_NOT_AVAILABLE");
    }

    @Test
    void settingsStayOneObjectUntilTheyChangeAndLackThoseOfOtherPlugins() {
        List<AbstractConfig> seen = new ArrayList<>();
        add(onWrite(records -> seen.add(records.settings())));
        set("t", "filter.test.key", "1");
        write("t");
        set("t", "plugin.other.password", "secret");
        write("t");
        set("t", "filter.test.key", "2");
        write("t");

        assertThat(seen.get(1)).isSameAs(seen.get(0));
        assertThat(seen.get(2).originals()).isEqualTo(Map.of("filter.test.key", "2"));
    }

    @Test
    void failedRequestFilterClosesOnlyThePartitionsOfItsTopics() {
        node.filters.add(
                Filters.onRequest(request -> {
                    throw new IllegalStateException("broken");
                }),
                ApiKeys.PRODUCE.id,
                "filter.fails",
                "closed",
                "topic",
                "t");

        assertThat(write("t", "other")).containsExactly("NOT_ENOUGH_REPLICAS", "a b");
    }

    @Test
    void fetchSendsNothingThatItHadNoRoomToFilter() {
        add(onBoth(records -> {}));
        byte[] large = new byte[(int) RecordExecution.READ_LIMIT_BYTES];
        given.add(batches("t1", MemoryRecords.withRecords(Compression.gzip().build(), new SimpleRecord(large))));
        given.add(batches("t2", records()));

        node.take(Frames.of(ApiKeys.FETCH, 12, new FetchRequestData()));

        assertThat(results)
                .extracting(Batches::records)
                .containsExactly(given.get(0).records(), MemoryRecords.EMPTY);
    }

    private void set(String topic, String key, String value) {
        MetadataDelta delta = new MetadataDelta.Builder().setImage(image).build();
        Uuid id = new Uuid(1, topic.hashCode());
        if (image.topics().getTopic(id) == null) {
            delta.replay(new TopicRecord().setName(topic).setTopicId(id));
        }
        delta.replay(PluginTopicConfigs.record(id, key, value).message());
        image = delta.apply(MetadataProvenance.EMPTY);
    }

    private FakeReference<RequestFilter> add(RecordFilter filter, Object... more) {
        return node.filters.add(
                null,
                filter,
                0,
                Stream.concat(Stream.of("filter.name", "test", "topic", "t*"), Stream.of(more))
                        .toArray());
    }

    private List<String> write(String... topics) {
        return send(Frames.of(ApiKeys.PRODUCE, 11, new ProduceRequestData().setAcks((short) 1)), topics);
    }

    private List<String> read(String... topics) {
        return send(Frames.of(ApiKeys.FETCH, 12, new FetchRequestData()), topics);
    }

    private List<String> send(ByteBuffer frame, String... topics) {
        given.clear();
        results.clear();
        Stream.of(topics).forEach(topic -> given.add(batches(topic, records())));
        node.take(frame);
        return results();
    }

    private List<String> results() {
        return results.stream()
                .map(one -> one.refusal() != null
                        ? Errors.forException(one.refusal().invalidException()).name()
                        : Utils.toList(one.records().records()).stream()
                                .map(record -> Utils.utf8(record.value()))
                                .collect(Collectors.joining(" ")))
                .toList();
    }

    private static Batches batches(String topic, MemoryRecords records) {
        return new Batches(new TopicPartition(topic, 0), records, List.of(), null);
    }

    private static MemoryRecords records() {
        return MemoryRecords.withRecords(
                Compression.NONE, new SimpleRecord(Utils.utf8("a")), new SimpleRecord(Utils.utf8("b")));
    }

    private static void append(FilteredRecords records, String suffix) {
        records.forEach(record -> record.replaceValue(UTF_8.encode(UTF_8.decode(record.value()) + suffix)));
    }

    private static RecordFilter onWrite(Consumer<WrittenRecords> work) {
        return new RecordFilter() {
            @Override
            public void filterWrite(WrittenRecords records) {
                work.accept(records);
            }
        };
    }

    private static RecordFilter onBoth(Consumer<FilteredRecords> work) {
        return new RecordFilter() {
            @Override
            public void filterWrite(WrittenRecords records) {
                work.accept(records);
            }

            @Override
            public void filterRead(FetchedRecords records) {
                work.accept(records);
            }
        };
    }
}
