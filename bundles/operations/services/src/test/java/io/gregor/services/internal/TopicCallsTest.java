package io.gregor.services.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.api.cluster.Topics;
import io.gregor.api.cluster.Topics.Start;
import io.gregor.internal.resident.services.Following;
import io.gregor.shared.produce.AppendTerms;
import io.gregor.testing.Fake;
import io.gregor.testing.FakeCommandCall;
import io.gregor.testing.FakeRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.producer.BufferExhaustedException;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.errors.NetworkException;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.server.storage.log.FetchIsolation;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.osgi.framework.BundleContext;

class TopicCallsTest {
    private static final RequestContext CALLER = FakeRequest.context(10_000, 0, "PLAINTEXT");

    private final SimulatedCluster cluster = new SimulatedCluster();
    private final SimulatedCluster.Member node = cluster.join(1);
    private final Topics topics = node.client.topics();
    private final List<String> seen = new ArrayList<>();

    @BeforeEach
    void createTopic() {
        cluster.create("t", 1);
    }

    @Test
    void appendsKeepTheirOrderAcrossLeaders() {
        cluster.held = call -> true;
        append("t", "a");
        append("t", "b");
        cluster.run(100);
        cluster.moveLeader("t", 2);
        CompletionStage<RecordMetadata> last = append("t", "c");
        cluster.held = call -> call.to() == 1;
        cluster.run(500);

        cluster.calls.get(0).response().completeExceptionally(new NetworkException("lost"));

        assertThat(cluster.end(last).join().offset()).isEqualTo(2);
        assertThat(cluster.values("t")).containsExactly("a", "b", "c");
        assertThat(cluster.log("t")).as("batches").hasSize(1);
        assertThat(node.client.step()).as("has more to do").isFalse();
    }

    @Test
    void badRecordFailsAlone() {
        cluster.verdict = records -> Utils.toList(records.records()).stream().anyMatch(one -> one.valueSize() > 1)
                ? Errors.INVALID_RECORD
                : Errors.NONE;
        append("t", "a");
        CompletionStage<RecordMetadata> bad = append("t", "bad");

        cluster.end(append("t", "c")).join();

        assertThat(cluster.fault(bad)).isInstanceOf(InvalidRecordException.class);
        assertThat(cluster.values("t")).containsExactly("a", "c");
    }

    @Test
    void appendsThatWaitInFiltersLeaveRoomForDeadLetters() {
        cluster.held = call -> call.writes("guarded");
        for (int index = 0; index < 3 * Appender.MAX_IN_FLIGHT; index++) {
            cluster.create("guarded" + index, 1);
            cluster.filtered.add("guarded" + index);
            append("guarded" + index, "bad");
        }
        cluster.run(100);

        append("t", "dead letter");
        cluster.run(100);

        assertThat(cluster.values("t")).containsExactly("dead letter");
        assertThat(cluster.calls).hasSize(Appender.MAX_IN_FLIGHT);
    }

    @Test
    void timeoutNamesTheLastError() {
        cluster.verdict = records -> Errors.NOT_ENOUGH_REPLICAS;

        assertThat(cluster.fault(append("t", "a")))
                .isInstanceOf(TimeoutException.class)
                .hasMessageContaining("in-sync replicas");
    }

    @Test
    void unansweredAppendsAreBoundedAndTimeOut() {
        cluster.held = call -> true;
        ProducerRecord<byte[], byte[]> half = new ProducerRecord<>("t", new byte[TopicCalls.ROOM_BYTES / 2]);
        CompletionStage<RecordMetadata> first = topics.append(half);

        assertThat(cluster.fault(topics.append(half))).isInstanceOf(BufferExhaustedException.class);
        assertThat(cluster.fault(first)).isExactlyInstanceOf(TimeoutException.class);
        assertThat(topics.append(half)).isNotDone();
    }

    @Test
    void callsWaitForASlowStartOfTheBroker() {
        node.isReady = false;
        CompletionStage<RecordMetadata> early = append("t", "a");
        cluster.run(2L * Parts.TIMEOUT_MS);

        node.isReady = true;

        assertThat(cluster.end(early)).isCompleted();
    }

    @Test
    void mistakesAreNamed() {
        assertThat(cluster.fault(append("missing", "a"))).hasMessage("topic=missing does not exist; create it");
        assertThat(cluster.fault(topics.append(new ProducerRecord<>("t", 7, null, null))))
                .hasMessage("topic=t has no partition=7");
        assertThat(cluster.fault(append("no name", "a"))).isInstanceOf(InvalidTopicException.class);
        node.isBroker = false;
        assertThat(cluster.fault(append("t", "a"))).hasMessageContaining("has no broker role");
    }

    @Test
    void callerIsRefusedForATopicThatArrivesWithAFilter() {
        CompletionStage<RecordMetadata> early = topics.append(CALLER, new ProducerRecord<>("late", new byte[1]));
        cluster.run(500);

        cluster.create("late", 1);
        cluster.filtered.add("late");

        assertThat(cluster.fault(early)).isInstanceOf(PolicyViolationException.class);
        assertThat(cluster.values("late")).isEmpty();
    }

    @Test
    void callersShareABatchWhileNoFilterTellsThemApart() {
        List.of("alice", "bob").forEach(this::appendAs);
        cluster.run(500);

        assertThat(cluster.values("t")).containsExactly("alice", "bob");
        assertThat(cluster.honoured).containsExactly(new AppendTerms.Unfiltered());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void filteredRecordsGoInOrderAndEachAsItsOwnClient(boolean isKnownToSender) {
        (isKnownToSender ? cluster.recordFiltered : cluster.filteredOnLeader).add("t");

        List.of("alice", "alice", "bob").forEach(this::appendAs);
        append("t", "own");
        appendAs("alice");
        cluster.run(1_000);

        assertThat(cluster.values("t")).containsExactly("alice", "alice", "bob", "own", "alice");
        assertThat(cluster.honoured)
                .map(terms -> terms instanceof AppendTerms.AsClient client
                        ? client.principal().getName()
                        : terms)
                .containsExactly("alice", "bob", null, "alice");
    }

    @Test
    void olderLeaderThatTakesOverDuringARetryStoresOnlyUnfilteredRecords() {
        cluster.older.add(2);
        cluster.recordFiltered.add("t");
        cluster.held = call -> true;
        CompletionStage<RecordMetadata> filtered = appendAs("alice");
        cluster.run(100);

        cluster.moveLeader("t", 2);
        cluster.held = call -> false;

        assertThat(cluster.fault(filtered))
                .isInstanceOf(PolicyViolationException.class)
                .hasMessageContaining("broker=2 leads partition=t-0");
        cluster.recordFiltered.clear();
        cluster.end(appendAs("bob")).join();
        assertThat(cluster.values("t")).containsExactly("bob");
    }

    private CompletionStage<RecordMetadata> appendAs(String user) {
        RequestContext caller = FakeCommandCall.of().by(user).context().orElseThrow();
        return topics.append(caller, new ProducerRecord<>("t", Utils.utf8(user)));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void callerGetsNothingOnceAnAclOrAFilterForbidsIt(boolean isAcl) {
        CompletableFuture<Void> following = topics.follow(CALLER, "t", Start.EARLIEST, this::see);
        write("open");

        (isAcl ? cluster.denied : cluster.filtered).add("t");
        write("secret");

        assertThat(cluster.fault(following))
                .isInstanceOf(isAcl ? TopicAuthorizationException.class : PolicyViolationException.class);
        assertThat(seen).containsExactly("open");
    }

    @Test
    void storedRecordsAreFetchedAsCommittedWithTheDebuggingId() {
        topics.followStored("t", Start.EARLIEST, this::see);
        write("a");

        assertThat(seen).containsExactly("a");
        assertThat(cluster.calls).isNotEmpty().allSatisfy(call -> {
            FetchRequest fetch = (FetchRequest) call.request();
            assertThat(fetch.replicaId()).isEqualTo(FetchRequest.DEBUGGING_CONSUMER_ID);
            assertThat(FetchIsolation.of(fetch)).isEqualTo(FetchIsolation.TXN_COMMITTED);
        });
    }

    @Test
    void latestSkipsOnlyWhatWasThereAtTheStart() {
        write("old");
        topics.follow("t", Start.LATEST, this::see);
        cluster.run(100);
        write("new");

        cluster.addPartition("t", 1);
        topics.append(new ProducerRecord<>("t", 1, null, Utils.utf8("added")));
        cluster.run(1_000);
        cluster.delete("t");
        cluster.create("t", 1);
        write("again");

        assertThat(seen).containsExactly("new", "added", "again");
    }

    @ParameterizedTest
    @CsvSource({"1,b", "99,ab"})
    void beginsAtTheOffsetOrElseAtTheBeginning(long offset, String expected) {
        append("t", "a");
        write("b");

        topics.follow("t", new Start(Map.of(0, offset), false), this::see);
        cluster.run(1_000);

        assertThat(String.join("", seen)).isEqualTo(expected);
    }

    @Test
    void silentLeaderNeitherDelaysNorRepeatsRecords() {
        topics.follow("t", Start.EARLIEST, this::see);
        write("a");
        cluster.held = call -> call.to() == 1;

        cluster.moveLeader("t", 2);
        write("b");
        assertThat(seen).containsExactly("a", "b");
        cluster.held = call -> false;
        cluster.run(1_000);

        assertThat(seen).containsExactly("a", "b");
    }

    @Test
    void nextVersionContinuesAndThePreviousOneEnds() {
        topics.follow("t", Start.EARLIEST, this::see);
        write("a");
        append("t", "b");

        node.update();
        write("c");

        assertThat(seen).containsExactly("a", "b", "c");
        assertThat(node.versions.get(0).step()).isFalse();
    }

    @Test
    void listenerEndsWithItsPlugin() {
        BundleContext stopped = Fake.of(BundleContext.class, (proxy, method, arguments) -> {
            throw new IllegalStateException("the context is no longer valid");
        });
        Following following = Follower.following("t", Start.EARLIEST, null, false, this::see, stopped);
        node.state.followings().add(following);

        write("a");

        assertThat(following.end()).isCancelled();
        assertThat(seen).isEmpty();
        assertThat(node.state.followings()).isEmpty();
    }

    @Test
    void callersCannotUseUpTheListenersOfPlugins() {
        List<CompletableFuture<Void>> all = Stream.generate(() -> topics.follow(CALLER, "t", Start.EARLIEST, this::see))
                .limit(TopicCalls.MAX_LISTENERS + 1)
                .toList();

        assertThat(all).filteredOn(CompletableFuture::isDone).hasSize(1);
        assertThat(topics.follow("t", Start.EARLIEST, this::see)).isNotDone();
        all.get(0).cancel(false);
        cluster.run(1_000);
        assertThat(topics.follow(CALLER, "t", Start.EARLIEST, this::see)).isNotDone();
    }

    private CompletionStage<RecordMetadata> append(String topic, String value) {
        return node.client.topics().append(new ProducerRecord<>(topic, Utils.utf8(value)));
    }

    private void write(String value) {
        cluster.end(append("t", value)).join();
        cluster.run(1_000);
    }

    private void see(ConsumerRecords<byte[], byte[]> records) {
        records.forEach(record -> seen.add(Utils.utf8(record.value())));
    }
}
