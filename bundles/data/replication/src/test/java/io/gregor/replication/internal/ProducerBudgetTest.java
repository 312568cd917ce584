package io.gregor.replication.internal;

import static io.gregor.replication.internal.MetadataRecords.noTopic;
import static io.gregor.replication.internal.MetadataRecords.partition;
import static io.gregor.replication.internal.MetadataRecords.topic;
import static io.gregor.replication.internal.TestBroker.from;
import static io.gregor.replication.internal.TestRecords.idempotent;
import static io.gregor.replication.internal.TestRecords.records;
import static io.gregor.replication.internal.TestRecords.values;
import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.internal.node.HeapBudget;
import io.gregor.internal.replication.ProducerLimit.ReachedException;
import io.gregor.internal.replication.Replicas.AppendListener;
import io.gregor.internal.replication.Replicas.PartitionRecords;
import io.gregor.replication.internal.partition.FollowerLog;
import io.gregor.replication.internal.producer.EarlyExpiry;
import io.gregor.replication.internal.producer.EntrySize;
import io.gregor.replication.internal.producer.ProducerBudget;
import io.gregor.testing.Fake;
import io.gregor.testing.ManualTime;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.network.ClientInformation;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.EndTransactionMarker;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.ProduceResponse.PartitionResponse;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.storage.internals.log.AppendOrigin;
import org.apache.kafka.storage.internals.log.LogManager;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The limit of producer entries, on real logs. Its default is 120 here, and its reserve 30. */
class ProducerBudgetTest extends ReplicaManagerFixture {
    private static final int LIMIT = 120;
    private static final RequestContext CARELESS = client("app", 1);
    private static final RequestContext NEIGHBOUR = client("app", 2);
    private static final RequestContext STRANGER = client("other", 1);

    private final ManualTime time = new ManualTime();
    private HeapBudget.Bound bound = new HeapBudget.Bound(LIMIT, 30, 2 * LIMIT);
    private ProducerBudget budget;
    private long nextId = 1000;

    @BeforeEach
    void startBudget() {
        HeapBudget heap = Fake.of(HeapBudget.class, (self, method, all) -> bound);
        budget = new ProducerBudget(logs(), heap, () -> 1, time);
    }

    @Test
    void theDefaultFollowsWhatOtherStateLeavesAndAKeyDoesNot() {
        fill(CARELESS, ALONE);
        bound = new HeapBudget.Bound(LIMIT + 7, 30, 2 * LIMIT);
        passTime();

        assertThat(fill(CARELESS, ALONE)).isEqualTo(7);
        assertThat(budget.largestClient())
                .contains("principal=User:app address=127.0.0.1 clientId=client has entries=127");
        budget.limit(LIMIT + 10);
        assertThat(fill(CARELESS, ALONE)).isEqualTo(3);
    }

    @Test
    void anEntryWeighsWhatItRemembers() {
        EntrySize size = new EntrySize(logs(), time);
        produce(CARELESS, ALONE, idempotent(1, 0, "a"));
        size.run();
        long withOneBatch = size.bytes();
        for (int sequence = 1; sequence < 9; sequence++) {
            produce(CARELESS, ALONE, idempotent(1, sequence, "a"));
        }

        time.advanceMs(600_000);
        size.run();

        assertThat(size.bytes()).isEqualTo(withOneBatch + 4 * 40);
    }

    @Test
    void refusesTheClientThatHasMostLateAndWithARetriableError() {
        assertThat(fill(CARELESS, ALONE)).isEqualTo(LIMIT);
        long startNs = System.nanoTime();

        PartitionResponse response = produce(CARELESS, ALONE, idempotent(1, 0, "a"));

        assertThat(Duration.ofNanos(System.nanoTime() - startNs)).isGreaterThan(Duration.ofMillis(490));
        assertThat(response.error).isEqualTo(Errors.NOT_ENOUGH_REPLICAS);
        assertThat(response.errorMessage).contains("gregor.producer.entries.max=120");
        assertThat(broker.log(ALONE).producerIdCount()).isEqualTo(LIMIT);
        assertThat(budget.getRefusals()).isEqualTo(2);
        assertThat(budget.getLargestClientEntries()).isEqualTo(LIMIT);
    }

    @Test
    void aKnownProducerContinuesAndKeepsItsProtectionAgainstDuplicates() {
        produce(CARELESS, ALONE, idempotent(1, 0, "a"));
        fill(CARELESS, ALONE);

        PartitionResponse repeated = produce(CARELESS, ALONE, idempotent(1, 0, "a"));
        PartitionResponse next = produce(CARELESS, ALONE, idempotent(1, 1, "b"));

        assertThat(repeated.baseOffset).isZero();
        assertThat(next.baseOffset).isEqualTo(LIMIT);
        assertThat(produce(CARELESS, ALONE, records("plain")).error).isEqualTo(Errors.NONE);
    }

    @Test
    void aRefusedPartitionDoesNotDelayTheKnownOnesOfItsRequest() {
        produce(CARELESS, ALONE, idempotent(1, 0, "a"));
        fill(CARELESS, ALONE);

        var responses = append(
                CARELESS,
                AppendOrigin.CLIENT,
                new PartitionRecords(ALONE, idempotent(1, 1, "b")),
                new PartitionRecords(SHARED, idempotent(1, 0, "c")));

        assertThat(responses.getNow(List.of()))
                .extracting(response -> response.error)
                .containsExactly(Errors.NONE, Errors.NOT_ENOUGH_REPLICAS);
    }

    @Test
    void othersKeepAReserveThatNoneOfThemCanEmpty() {
        fill(CARELESS, ALONE);

        assertThat(fill(NEIGHBOUR, ALONE)).isEqualTo(10);
        assertThat(fill(client("app", 3), ALONE)).isEqualTo(4);
        assertThat(fill(STRANGER, ALONE)).isEqualTo(6);
        assertThat(budget.getReserveEntries()).isEqualTo(10);
    }

    @Test
    void aPrincipalWithManyAddressesLeavesHalfOfTheReserve() {
        for (int address = 0; address < 3 * LIMIT; address++) {
            addProducer(client("app", address), ALONE);
        }

        assertThat(broker.log(ALONE).producerIdCount()).isEqualTo(LIMIT + 15);
        assertThat(addProducer(STRANGER, ALONE)).isTrue();
    }

    @Test
    void thePrincipalThatHasMostComesBeforeTheAddressThatHasMost() {
        add(40, CARELESS, ALONE);
        add(30, NEIGHBOUR, ALONE);
        add(50, STRANGER, ALONE);

        assertThat(addProducer(CARELESS, ALONE)).isFalse();
        assertThat(addProducer(NEIGHBOUR, ALONE)).isTrue();
        assertThat(addProducer(STRANGER, ALONE)).isTrue();
    }

    @Test
    void followedPartitionsCountUntilTheyAreTruncatedAndAreNeverRefused() {
        add(50, CARELESS, ALONE);
        FollowerLog follower = FollowerLog.grant(broker.partition(FOLLOWED));
        replicate(follower, LIMIT);
        assertThat(addProducer(CARELESS, ALONE)).isFalse();
        assertThat(addProducer(STRANGER, ALONE)).isTrue();

        follower.truncateTo(9);
        passTime();

        assertThat(budget.getEntries()).isEqualTo(60);
        assertThat(fill(CARELESS, ALONE)).isEqualTo(60);
    }

    @Test
    void atTheCeilingEveryNewProducerIsRefusedButNoMarker() {
        replicate(FollowerLog.grant(broker.partition(FOLLOWED)), 2 * LIMIT);
        MemoryRecords marker = MemoryRecords.withEndTransactionMarker(
                1, (short) 0, new EndTransactionMarker(ControlRecordType.ABORT, 0));

        assertThat(addProducer(STRANGER, ALONE)).isFalse();
        assertThat(append(STRANGER, AppendOrigin.COORDINATOR, new PartitionRecords(ALONE, marker))
                        .join()
                        .get(0)
                        .error)
                .isEqualTo(Errors.NONE);
    }

    @Test
    void aRestartedBrokerCountsWhatItHasRecovered() throws Exception {
        fill(CARELESS, ALONE);

        broker.close();
        broker = new TestBroker(home, 2, topic(ALONE), partition(ALONE, List.of(1), List.of(1)));
        startBudget();

        assertThat(budget.getEntries()).isEqualTo(LIMIT);
        assertThat(fill(CARELESS, ALONE)).isEqualTo(10);
        assertThat(addProducer(NEIGHBOUR, ALONE)).isTrue();
    }

    @Test
    void entriesOfUnknownClientsAreToldApartAndANegligibleClientIsNotNamed() {
        bound = new HeapBudget.Bound(1000, 30, 2000);
        replicate(FollowerLog.grant(broker.partition(FOLLOWED)), 200);

        add(1, STRANGER, ALONE);

        assertThat(budget.inheritedBytes()).isEqualTo(200);
        assertThat(budget.largestClient()).isEmpty();
    }

    @Test
    void aDeletedTopicIsTakenOffItsClientsAccount() {
        add(100, CARELESS, SHARED);
        add(20, CARELESS, ALONE);

        broker.apply(noTopic(SHARED));
        passTime();

        assertThat(budget.getLargestClientEntries()).isEqualTo(20);
        assertThat(fill(STRANGER, ALONE)).isEqualTo(100);
        assertThat(addProducer(CARELESS, ALONE)).isTrue();
    }

    @Test
    void expiryRefillsTheBudgetAndTheReserve() {
        fill(CARELESS, ALONE);
        fill(STRANGER, SHARED);

        broker.log(ALONE).removeExpiredProducers(Long.MAX_VALUE);
        passTime();

        assertThat(budget.getLargestClientEntries()).isEqualTo(10);
        assertThat(budget.getReserveEntries()).isEqualTo(30);
        assertThat(fill(CARELESS, ALONE)).isEqualTo(LIMIT - 10);
    }

    @Test
    void aLimitBelowWhatIsThereStillLeavesAReserve() {
        add(100, CARELESS, ALONE);

        budget.limit(20);

        assertThat(addProducer(CARELESS, ALONE)).isFalse();
        assertThat(addProducer(STRANGER, ALONE)).isTrue();
        budget.limit(0);
        assertThat(fill(CARELESS, ALONE)).isEqualTo(19);
    }

    @Test
    void aLaterBatchNeverOvertakesARefusedOneWhileTheLimitComesAndGoes() {
        fill(CARELESS, SHARED);
        for (int attempt = 0; attempt < 2; attempt++) {
            budget.limit(LIMIT);
            assertThat(produce(CARELESS, ALONE, idempotent(1, 0, "a")).error).isEqualTo(Errors.NOT_ENOUGH_REPLICAS);
            budget.limit(2 * LIMIT);
            assertThat(produce(CARELESS, ALONE, idempotent(1, 1, "b")).error).isEqualTo(Errors.NOT_ENOUGH_REPLICAS);
        }

        produce(CARELESS, ALONE, idempotent(1, 0, "a"));
        produce(CARELESS, ALONE, idempotent(1, 1, "b"));

        assertThat(values(broker.fetch(from(ALONE, 0)))).containsExactly("a", "b");
    }

    @Test
    void aLoweredExpirationIsAppliedOnceAlsoBelowTheLimit() {
        EarlyExpiry expiry = new EarlyExpiry(logs(), () -> false, broker.clock);
        broker.clock.skip(Duration.ofHours(2).toMillis());
        logs().producerStateManagerConfig().setProducerIdExpirationMs(3_600_000);
        add(LIMIT / 2, CARELESS, ALONE);
        expiry.run();
        passTime();

        assertThat(fill(CARELESS, ALONE)).isEqualTo(LIMIT);
        expiry.run();
        assertThat(broker.log(ALONE).producerIdCount()).isEqualTo(LIMIT);
    }

    @Test
    void aProducerOfOldRecordsIsChargedOnceAndRetriesOnceAfterEachExpiry() {
        for (int sequence = 1; sequence <= 3; sequence++) {
            SimpleRecord old = new SimpleRecord(1, new byte[1]);
            MemoryRecords batch = MemoryRecords.withIdempotentRecords(Compression.NONE, 1, (short) 0, sequence, old);
            broker.log(ALONE).removeExpiredProducers(broker.clock.milliseconds());

            assertThat(produce(CARELESS, ALONE, batch).error).isEqualTo(Errors.NOT_ENOUGH_REPLICAS);
            assertThat(produce(CARELESS, ALONE, batch).error).isEqualTo(Errors.NONE);
        }

        assertThat(budget.getLargestClientEntries()).isOne();
    }

    private LogManager logs() {
        return broker.partition(ALONE).broker().logs().manager();
    }

    private void passTime() {
        time.advanceMs(5_000);
        budget.settle();
    }

    private void replicate(FollowerLog follower, int producers) {
        for (int offset = 0; offset < producers; offset++) {
            SimpleRecord record = new SimpleRecord(TestRecords.START_MS, new byte[1]);
            follower.append(
                    offset,
                    MemoryRecords.withIdempotentRecords(
                            offset, Compression.NONE, nextId++, (short) 0, 0, follower.leaderEpoch(), record),
                    0,
                    0);
        }
        passTime();
    }

    /** Adds producers until one is refused, and returns how many were accepted. */
    private int fill(RequestContext client, TopicIdPartition partition) {
        int added = 0;
        while (added < 10 * LIMIT && addProducer(client, partition)) {
            added++;
        }
        return added;
    }

    private void add(int producers, RequestContext client, TopicIdPartition partition) {
        for (int i = 0; i < producers; i++) {
            assertThat(addProducer(client, partition)).isTrue();
        }
    }

    /** Does not wait for the delayed response to a refused batch. */
    private boolean addProducer(RequestContext client, TopicIdPartition partition) {
        long end = broker.log(partition).logEndOffset();
        var unused = append(client, AppendOrigin.CLIENT, new PartitionRecords(partition, idempotent(nextId++, 0, "a")));
        return broker.log(partition).logEndOffset() > end;
    }

    private PartitionResponse produce(RequestContext client, TopicIdPartition partition, MemoryRecords records) {
        return append(client, AppendOrigin.CLIENT, new PartitionRecords(partition, records))
                .join()
                .get(0);
    }

    private CompletableFuture<List<PartitionResponse>> append(
            RequestContext client, AppendOrigin origin, PartitionRecords... records) {
        CompletableFuture<List<PartitionResponse>> done = new CompletableFuture<>();
        broker.replicas.append(ONE, 0, false, origin, List.of(records), TestBroker.LOCAL, new AppendListener() {
            @Override
            public void beforeNewProducer() throws ReachedException {
                budget.admit(client);
            }

            @Override
            public void afterNewProducer(TopicPartition partition, long producerId) {
                budget.added(client, partition, producerId);
            }

            @Override
            public void acknowledged(List<PartitionResponse> responses) {
                done.complete(responses);
            }
        });
        return done;
    }

    private static RequestContext client(String user, int host) {
        try {
            return new RequestContext(
                    new RequestHeader(ApiKeys.PRODUCE, (short) 11, "client", 7),
                    "connection",
                    InetAddress.getByAddress(new byte[] {127, 0, (byte) (host >> 8), (byte) host}),
                    new KafkaPrincipal(KafkaPrincipal.USER_TYPE, user),
                    new ListenerName("PLAINTEXT"),
                    SecurityProtocol.PLAINTEXT,
                    ClientInformation.EMPTY,
                    false);
        } catch (UnknownHostException e) {
            throw new IllegalArgumentException(e);
        }
    }
}
