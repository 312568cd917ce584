package io.gregor.replication.internal;

import static io.gregor.replication.internal.MetadataRecords.change;
import static io.gregor.replication.internal.TestBroker.from;
import static io.gregor.replication.internal.TestRecords.values;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.replica.ClientMetadata;
import org.apache.kafka.common.replica.RackAwareReplicaSelector;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.server.storage.log.FetchIsolation;
import org.apache.kafka.server.storage.log.FetchParams;
import org.apache.kafka.server.storage.log.FetchPartitionData;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class PreferredReplicaTest extends LeaderFixture {
    @BeforeEach
    void replicateOneRecord() {
        broker.selector = new RackAwareReplicaSelector();
        append("a");
        follow(2, 1);
        follow(3, 1);
    }

    private CompletableFuture<FetchPartitionData> consume(String rack, long offset) {
        ClientMetadata client = new ClientMetadata.DefaultClientMetadata(
                rack, "app", InetAddress.getLoopbackAddress(), KafkaPrincipal.ANONYMOUS, "CLIENT");
        return fetch(
                new FetchParams(-1, -1, LONG_WAIT_MS, 1, MAX_BYTES, FetchIsolation.HIGH_WATERMARK, Optional.of(client)),
                from(FIRST, offset));
    }

    private void assertServedHere(String rack) {
        FetchPartitionData read = completed(consume(rack, 0));
        assertThat(read.preferredReadReplica).isEmpty();
        assertThat(values(read)).containsExactly("a");
    }

    // KAFKA-13767
    @Test
    void consumerIsSentToItsRackAtOnce() {
        FetchPartitionData read = completed(consume("rack-2", 0));

        assertThat(read.preferredReadReplica).hasValue(2);
        assertThat(read.highWatermark).isEqualTo(1);
        assertThat(values(read)).isEmpty();
    }

    @Test
    void leaderServesItsOwnRackAndRacksWithoutAReplica() {
        assertServedHere("rack-1");
        assertServedHere("rack-9");
        assertServedHere("");
    }

    // KAFKA-14372
    @Test
    void followerOutsideTheIsrIsNotPreferred() {
        setIsr(1, 3);

        assertServedHere("rack-2");
    }

    @Test
    void followerThatLacksTheOffsetIsNotPreferred() {
        assertThat(completed(consume("rack-2", 2)).error).isEqualTo(Errors.OFFSET_OUT_OF_RANGE);
    }

    // KAFKA-13778, KAFKA-9004
    @Test
    void followerServesUpToItsHighWatermarkWithoutSelectingAndRefusesOldClients() {
        append("uncommitted");
        broker.selector = (partition, client, view) -> {
            throw new AssertionError("a follower selects");
        };
        broker.apply(change(FIRST).setLeader(2));

        assertServedHere("rack-3");
        assertThat(broker.fetch(from(FIRST, 0)).error).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
    }

    @Test
    void leaderServesTheConsumerIfTheSelectorThrows() {
        broker.selector = (partition, client, view) -> {
            throw new IllegalStateException("broken");
        };

        assertServedHere("rack-2");
    }
}
