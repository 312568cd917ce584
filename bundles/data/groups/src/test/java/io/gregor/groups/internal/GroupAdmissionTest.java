package io.gregor.groups.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.engine.coordinator.CoordinatorKind;
import io.gregor.engine.coordinator.CoordinatorLedger;
import io.gregor.internal.node.HeapShare;
import io.gregor.internal.resident.node.HeapBounds;
import io.gregor.shared.coordinator.CoordinatorRoom;
import io.gregor.testing.Fake;
import io.gregor.testing.FakeNodeConfig;
import io.gregor.testing.FakeRequest;
import io.gregor.testing.ManualTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.message.AlterShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.ShareGroupHeartbeatRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.coordinator.common.runtime.CoordinatorLoader;
import org.apache.kafka.coordinator.common.runtime.CoordinatorPlayback;
import org.apache.kafka.coordinator.common.runtime.CoordinatorRecord;
import org.apache.kafka.coordinator.common.runtime.PartitionWriter;
import org.apache.kafka.coordinator.group.GroupCoordinator;
import org.apache.kafka.coordinator.group.GroupCoordinatorRecordSerde;
import org.apache.kafka.coordinator.group.generated.ConsumerGroupMemberMetadataKey;
import org.apache.kafka.coordinator.group.generated.ConsumerGroupMemberMetadataValue;
import org.apache.kafka.coordinator.group.generated.GroupMetadataKey;
import org.apache.kafka.coordinator.group.generated.OffsetCommitKey;
import org.apache.kafka.coordinator.group.generated.OffsetCommitValue;
import org.apache.kafka.server.common.ApiMessageAndVersion;
import org.apache.kafka.storage.internals.log.VerificationGuard;
import org.junit.jupiter.api.Test;

class GroupAdmissionTest {
    private static final TopicPartition LOG = new TopicPartition("__consumer_offsets", 0);
    private static final Errors REFUSED = Errors.COORDINATOR_LOAD_IN_PROGRESS;
    private static final RequestContext ALICE = client("alice", 9);

    private final GroupCoordinatorRecordSerde serde = new GroupCoordinatorRecordSerde();
    private final CoordinatorLedger ledger = new CoordinatorLedger(CoordinatorKind.GROUPS);
    private final PartitionWriter writer = ledger.counting(Fake.of(PartitionWriter.class, (self, method, all) -> 1L));
    private final HeapBounds bounds = new HeapBounds(withBound(0));
    private final CoordinatorRoom room =
            new CoordinatorRoom(ledger, bounds, id -> id.equals("elsewhere") ? 1 : 0, new ManualTime());
    private final GroupCoordinator coordinator = GroupAdmission.before(
            Fake.of(GroupCoordinator.class, (self, method, all) -> CompletableFuture.completedFuture(null)), room);

    @Test
    void beyondTheBoundEachWayToANewGroupIsRefusedAndKnownGroupsGoOn() {
        load(List.of(offset("known-ä", 0, "")));

        assertThat(create("new")).hasSize(7).containsOnly(REFUSED);
        assertThat(create("known-ä")).containsOnly(Errors.NONE);
        bounds.apply(withBound(1 << 20));
        assertThat(create("new")).containsOnly(Errors.NONE);
    }

    @Test
    void aClientThatNeedsTheCoordinatorsOwnErrorGetsIt() {
        load(List.of());
        var ofMember = new OffsetCommitRequestData().setGroupId("gone").setGenerationIdOrMemberEpoch(3);
        var beat = new ConsumerGroupHeartbeatRequestData().setGroupId("gone").setMemberEpoch(3);

        assertThat(create("elsewhere")).containsOnly(Errors.NONE);
        assertThat(error(coordinator.commitOffsets(ALICE, ofMember, null))).isEqualTo(Errors.NONE);
        assertThat(error(coordinator.consumerGroupHeartbeat(ALICE, beat))).isEqualTo(Errors.NONE);
    }

    @Test
    void anOldTransactionalClientGetsAnErrorThatItKnows() {
        load(List.of());
        var commit = new TxnOffsetCommitRequestData().setGroupId("new");

        assertThat(error(coordinator.commitTransactionalOffsets(client("alice", 1), commit, null)))
                .isEqualTo(Errors.COORDINATOR_NOT_AVAILABLE);
    }

    @Test
    void aCarelessClientIsRefusedWhileOthersStillHaveAReserve() {
        load(List.of());
        bounds.apply(withBound(1_000_000));

        fill(ALICE);
        assertThat(ledger.bytes()).isBetween(800_000L, 830_000L);
        fill(client("bob", 9));
        assertThat(ledger.bytes()).isBetween(830_000L, 850_000L);
        for (int other = 0; other < 20; other++) {
            fill(client("other" + other, 9));
        }

        assertThat(ledger.bytes()).isBetween(1_000_000L, 1_003_000L);
    }

    @Test
    void aGroupThatFillsTheBoundWithMembersGetsNoMore() {
        load(List.of(offset("small", 0, "")));
        for (int member = 0; member < 4000; member++) {
            var key = new ConsumerGroupMemberMetadataKey().setGroupId("large").setMemberId("m" + member);
            write(record(key, new ConsumerGroupMemberMetadataValue(), 0));
        }

        assertThat(error(coordinator.joinGroup(ALICE, new JoinGroupRequestData().setGroupId("large"), null)))
                .isEqualTo(REFUSED);
        assertThat(commit(ALICE, "large")).isEqualTo(Errors.NONE);
        assertThat(create("small")).containsOnly(Errors.NONE);
    }

    @Test
    void anOffsetCountsOnceWithItsLatestMetadataUntilItsTombstone() {
        load(List.of(offset("g", 1, "")));
        long plain = ledger.bytes();

        write(offset("g", 1, "x".repeat(4000)));
        assertThat(ledger.bytes()).isEqualTo(plain + 4000);
        write(offset("g", 1, ""));
        assertThat(ledger.bytes()).isEqualTo(plain);
        write(CoordinatorRecord.tombstone(offset("g", 1, "").key()));

        assertThat(ledger.bytes()).isZero();
    }

    @Test
    void theTombstoneOfAGroupTakesAbortedOffsetsAndLeavesCommittedOnes() {
        load(List.of(offset("converted", 1, "")));
        long committed = ledger.bytes();
        append(MemoryRecords.withTransactionalRecords(
                Compression.NONE, 7, (short) 0, 0, bytes(offset("aborted", 1, ""))));
        assertThat(ledger.bytes()).isGreaterThan(committed);

        write(CoordinatorRecord.tombstone(new GroupMetadataKey().setGroup("aborted")));
        write(CoordinatorRecord.tombstone(new GroupMetadataKey().setGroup("converted")));

        assertThat(ledger.bytes()).isEqualTo(committed);
    }

    @Test
    void aPartitionCountsTheSameWhenItIsLoadedAgainAndNothingWhileItIsElsewhere() {
        List<CoordinatorRecord> log = List.of(offset("a", 0, ""), offset("a", 0, "again"), offset("b", 1, ""));
        load(List.of());
        log.forEach(this::write);
        long written = ledger.bytes();

        writer.deregisterListener(LOG, null);
        assertThat(ledger.bytes()).isZero();
        load(log);

        assertThat(ledger.bytes()).isEqualTo(written).isPositive();
    }

    @Test
    void onlyWhatAClientStillHoldsCountsAgainstIt() {
        load(List.of());
        bounds.apply(withBound(1_000_000));
        fill(ALICE);
        RequestContext tidy = client("tidy", 9);

        for (int job = 0; job < 100; job++) {
            assertThat(commit(tidy, "never-written-" + job)).isEqualTo(Errors.NONE);
            assertThat(commit(tidy, "job-" + job)).isEqualTo(Errors.NONE);
            write(offset("job-" + job, 0, ""));
            write(CoordinatorRecord.tombstone(offset("job-" + job, 0, "").key()));
        }

        assertThat(commit(ALICE, "more")).isEqualTo(REFUSED);
        write(CoordinatorRecord.tombstone(offset("alice-100", 0, "").key()));
        assertThat(commit(ALICE, "more")).isEqualTo(Errors.NONE);
    }

    @Test
    void theClientThatHoldsMostIsNamedUntilItsPartitionLeaves() {
        load(List.of());
        bounds.apply(withBound(100_000));
        fill(ALICE);
        long held = ledger.bytes();
        fill(client("bob", 9));

        assertThat(room.largestClient().orElseThrow())
                .startsWith("principal=User:alice ")
                .contains(" clientId=")
                .endsWith("bytes=" + held);
        writer.deregisterListener(LOG, null);
        assertThat(room.largestClient()).isEmpty();
    }

    @Test
    void loadedGroupsAreToldApartAndANegligibleClientIsNotNamed() {
        load(IntStream.range(0, 300).mapToObj(i -> offset("old-" + i, 0, "")).toList());
        long loaded = ledger.bytes();
        bounds.apply(withBound(1 << 20));

        assertThat(commit(ALICE, "new")).isEqualTo(Errors.NONE);
        write(offset("new", 0, ""));

        assertThat(room.inheritedBytes()).isEqualTo(loaded);
        assertThat(room.largestClient()).isEmpty();
    }

    @Test
    void theGroupsThatKafkaCarriesInSeventyPercentOfASmallHeapFit() {
        var values = FakeNodeConfig.of(Map.of("log.cleaner.dedupe.buffer.size", "4194304"))
                .values();
        load(List.of(offset("report-service-00000000", 0, "")));

        assertThat(62_300 * ledger.bytes()).isLessThan(new HeapBounds(values, 128 << 20, true).budgetBytes());
    }

    private static AbstractConfig withBound(long bytes) {
        return FakeNodeConfig.of(Map.of(HeapShare.GROUPS.key(), Long.toString(bytes)))
                .values();
    }

    private void fill(RequestContext client) {
        for (int i = 0; commit(client, client.principal.getName() + "-" + i) == Errors.NONE; i++) {
            write(offset(client.principal.getName() + "-" + i, 0, ""));
        }
    }

    private Errors commit(RequestContext client, String group) {
        return error(coordinator.commitOffsets(client, new OffsetCommitRequestData().setGroupId(group), null));
    }

    private List<Errors> create(String id) {
        return List.of(
                commit(ALICE, id),
                error(coordinator.commitTransactionalOffsets(
                        ALICE, new TxnOffsetCommitRequestData().setGroupId(id), null)),
                error(coordinator.joinGroup(ALICE, new JoinGroupRequestData().setGroupId(id), null)),
                error(coordinator.consumerGroupHeartbeat(
                        ALICE, new ConsumerGroupHeartbeatRequestData().setGroupId(id))),
                error(coordinator.shareGroupHeartbeat(ALICE, new ShareGroupHeartbeatRequestData().setGroupId(id))),
                error(coordinator.streamsGroupHeartbeat(ALICE, new StreamsGroupHeartbeatRequestData().setGroupId(id))),
                error(coordinator.alterShareGroupOffsets(
                        ALICE, id, new AlterShareGroupOffsetsRequestData().setGroupId(id))));
    }

    private static Errors error(CompletableFuture<?> call) {
        return call.handle((result, fault) -> fault == null ? Errors.NONE : Errors.forException(fault))
                .join();
    }

    @SuppressWarnings("unchecked")
    private void load(List<CoordinatorRecord> log) {
        List<Object> replayed = new ArrayList<>();
        CoordinatorLoader<CoordinatorRecord> loader = Fake.of(CoordinatorLoader.class, (self, method, all) -> {
            log.forEach(one -> ((CoordinatorPlayback<CoordinatorRecord>) all[1]).replay(0, -1, (short) -1, one));
            return CompletableFuture.completedFuture(null);
        });
        CoordinatorPlayback<CoordinatorRecord> shard =
                Fake.of(CoordinatorPlayback.class, (self, method, all) -> replayed.add(all[3]));
        ledger.counting(loader, serde).load(LOG, shard).join();
        writer.registerListener(LOG, null);
        assertThat(replayed).isEqualTo(log);
    }

    private void write(CoordinatorRecord one) {
        append(MemoryRecords.withRecords(Compression.NONE, bytes(one)));
    }

    private void append(MemoryRecords records) {
        writer.append(LOG, VerificationGuard.SENTINEL, records, (short) 0);
    }

    private SimpleRecord bytes(CoordinatorRecord one) {
        return new SimpleRecord(serde.serializeKey(one), serde.serializeValue(one));
    }

    private static CoordinatorRecord offset(String group, int partition, String metadata) {
        var key = new OffsetCommitKey().setGroup(group).setTopic("orders").setPartition(partition);
        return record(key, new OffsetCommitValue().setMetadata(metadata), 3);
    }

    private static CoordinatorRecord record(ApiMessage key, ApiMessage value, int version) {
        return CoordinatorRecord.record(key, new ApiMessageAndVersion(value, (short) version));
    }

    private static RequestContext client(String user, int version) {
        RequestContext plain = FakeRequest.context(ApiKeys.OFFSET_COMMIT, version, "PLAINTEXT");
        return new RequestContext(
                plain.header,
                plain.connectionId,
                plain.clientAddress,
                new KafkaPrincipal("User", user),
                plain.listenerName,
                plain.securityProtocol,
                plain.clientInformation,
                false);
    }
}
