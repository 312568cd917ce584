package io.gregor.replication.internal;

import static io.gregor.replication.internal.MetadataRecords.change;
import static io.gregor.replication.internal.MetadataRecords.noTopic;
import static io.gregor.replication.internal.MetadataRecords.partition;
import static io.gregor.replication.internal.MetadataRecords.topic;
import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.internal.replication.ReplicaProblem;
import io.gregor.replication.internal.partition.FollowerLog;
import io.gregor.replication.internal.partition.Partition;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a replica takes from another, and what it leaves alone. */
class HealerTest extends HealerFixture {
    @Test
    void replacesAFlippedBitAndKeepsTheDamagedFile() throws Exception {
        Copy own = copy();
        Copy other = copy();
        own.flipValue(14);
        byte[] damaged = Files.readAllBytes(own.file(14));

        assertThat(own.verify()).containsExactly(14L);

        assertThat(own.bytes()).isEqualTo(other.bytes());
        assertThat(own.problems()).isEmpty();
        assertThat(own.files("damaged")).containsExactly("00000000000000000010.log.14.damaged");
        assertThat(Path.of(own.file(14) + ".14.damaged")).hasBinaryContent(damaged);
        assertThat(own.files("healing")).isEmpty();
        own.restart();
        assertThat(own.bytes()).isEqualTo(other.bytes());
        assertThat(own.files("damaged")).hasSize(1);
    }

    /** The first and the last batch of a segment, and batches of the active one. */
    @ParameterizedTest
    @ValueSource(ints = {0, 14, 19, 29})
    void replacesDamageInEachFieldOfAHeader(int offset) throws Exception {
        Copy own = copy();
        byte[] whole = copy().bytes();

        // base offset, length, leader epoch, magic, CRC, attributes, last offset delta, number of records
        for (int index : List.of(0, 6, 8, 10, 11, 12, 15, 16, 17, 22, 26, 60)) {
            own.flip(offset, index, 0x10);
            assertThat(own.verify()).as("byte %d", index).hasSize(1);
            assertThat(own.bytes()).as("byte %d", index).isEqualTo(whole);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void replacesABaseOffsetThatStaysWithinTheSegment(int mask) throws Exception {
        Copy own = copy();
        byte[] whole = copy().bytes();
        own.flip(13, 7, mask);

        own.verify();

        assertThat(own.bytes()).isEqualTo(whole);
    }

    @Test
    void replacesZerosOverMoreBatchesThanOneFetchHas() throws Exception {
        Copy own = copy();
        byte[] whole = copy().bytes();
        own.write(11, 80, new byte[7 * BATCH_BYTES]);

        assertThat(own.verify()).containsExactly(11L);

        assertThat(own.bytes()).isEqualTo(whole);
    }

    @Test
    void takesTheThirdReplicaIfTheSecondIsDamagedThereToo() throws Exception {
        Copy own = copy();
        Copy second = copy();
        byte[] whole = copy().bytes();
        own.flipValue(4);
        second.flip(4, 100, 8);

        own.verify();

        assertThat(own.bytes()).isEqualTo(whole);
    }

    @Test
    void twoReplicasThatAreDamagedAtDifferentOffsetsHealEachOther() throws Exception {
        Copy first = copy();
        Copy second = copy();
        byte[] whole = first.bytes();
        first.write(13, 0, new byte[20]);
        second.write(14, 0, new byte[20]);

        first.verify();
        second.verify();
        first.work();
        second.work();

        assertThat(first.bytes()).isEqualTo(whole).isEqualTo(second.bytes());
    }

    @Test
    void twoReplicasThatAreDamagedAtTheSameOffsetStayAsTheyAreAndSaySo() throws Exception {
        Copy first = copy();
        Copy second = copy();
        first.flipValue(14);
        second.flip(14, 100, 8);
        byte[] before = first.bytes();

        first.verify();

        assertThat(first.bytes()).isEqualTo(before);
        assertThat(first.files(".damaged")).isEmpty();
        assertThat(first.problems().get(0).evidence())
                .contains("damaged at offset 14", first.file(14).toString(), "broker 2 is damaged there too");
    }

    @Test
    void healsWhatItCanOfASegment() throws Exception {
        Copy own = copy();
        copy().flipValue(12);
        own.flipValue(12);
        own.flipValue(16);

        own.verify();

        assertThat(own.problems()).extracting(ReplicaProblem::offset).containsExactly(OptionalLong.of(12));
    }

    @Test
    void healsWhenTheOtherReplicaComesBack() throws Exception {
        Copy own = copy();
        Copy other = copy();
        other.isDown = true;
        own.flipValue(14);
        own.verify();
        assertThat(own.problems().get(0).evidence()).contains("broker 2 is down");

        other.isDown = false;
        own.work();

        assertThat(own.bytes()).isEqualTo(other.bytes());
    }

    @Test
    void refusesRecordsOfAnotherLeaderEpoch() throws Exception {
        Copy own = copy();
        copy(4, offset -> true);
        own.flipValue(14);

        own.verify();

        assertThat(own.problems().get(0).evidence()).contains("broker 2 has records of another leader epoch");
    }

    @Test
    void refusesRecordsAboveTheOtherHighWatermark() throws Exception {
        Copy own = copy();
        copy().log().updateHighWatermark(14);
        own.flipValue(14);

        own.verify();

        assertThat(own.problems().get(0).evidence()).contains("broker 2 has no such records");
    }

    @Test
    void refusesAReplicaWithAGapThere() throws Exception {
        Copy own = copy();
        copy(5, offset -> offset != 14);
        own.flipValue(14);

        own.verify();

        assertThat(own.problems().get(0).evidence()).contains("broker 2 has fewer bytes");
    }

    @Test
    void partitionServesAndChangesItsLeaderWhileARepairWaits() throws Exception {
        Copy own = copy();
        copy();
        own.flipValue(24);
        own.beforeRead = () -> {
            own.beforeRead = () -> {};
            assertThat(CompletableFuture.runAsync(() -> {
                        own.broker.produce((short) 1, A, TestRecords.records("new"));
                        own.broker.apply(change(A).setLeader(2));
                    }))
                    .succeedsWithin(Duration.ofMinutes(1));
        };

        own.verify();

        assertThat(own.verify()).isEmpty();
        assertThat(offsets(own)).hasSize(BATCHES + 1);
    }

    @Test
    void oneReplicaHealsAtATime() throws Exception {
        Copy first = copy();
        Copy second = copy();
        byte[] whole = first.bytes();
        first.flipValue(3);
        second.flipValue(25);
        List<String> meanwhile = new ArrayList<>();
        first.beforeAsking = () -> {
            second.verify();
            meanwhile.add(second.problems().get(0).evidence());
        };

        first.verify();
        second.work();

        assertThat(meanwhile).isNotEmpty().allMatch(line -> line.endsWith("broker 2 heals its replica first"));
        assertThat(first.bytes()).isEqualTo(whole).isEqualTo(second.bytes());
    }

    @Test
    void writesNothingIntoATopicThatWasMadeAgainMeanwhile() throws Exception {
        Copy own = copy();
        copy();
        own.flipValue(4);
        TopicIdPartition again = new TopicIdPartition(Uuid.randomUuid(), A.topicPartition());
        own.beforeAsking = () -> {
            own.beforeAsking = () -> {};
            own.broker.apply(noTopic(A), topic(again), partition(again, List.of(1), List.of(1)));
            own.broker.produce((short) 1, again, TestRecords.records("new"));
        };

        own.verify();
        own.work();

        assertThat(TestRecords.values(own.broker.fetch(TestBroker.from(again, 0))))
                .containsExactly("new");
        assertThat(own.files("damaged")).isEmpty();
        assertThat(own.files("healing")).isEmpty();
        assertThat(own.problems()).isEmpty();
    }

    @Test
    void writesNothingIntoALogThatWasTruncatedMeanwhile() throws Exception {
        Copy own = copy();
        copy();
        own.flipValue(24);
        own.beforeAsking = () -> {
            own.beforeAsking = () -> {};
            own.broker.apply(change(A).setLeader(2));
            FollowerLog.grant(own.broker.partition(A)).truncateTo(22);
        };

        own.verify();
        own.work();

        assertThat(own.file(24)).hasSize(2L * BATCH_BYTES);
        assertThat(own.problems()).isEmpty();
        assertThat(own.files("damaged")).isEmpty();
    }

    @Test
    void writesNothingAfterAHandOverAndTheSuccessorHeals() throws Exception {
        Copy own = copy();
        byte[] whole = copy().bytes();
        own.flipValue(14);
        Path file = own.file(14);
        byte[] damaged = Files.readAllBytes(file);
        Partition partition = own.broker.partition(A);
        own.beforeAsking = partition::handOver;

        own.verify();
        assertThat(file).hasBinaryContent(damaged);
        own.beforeAsking = () -> {};
        own.restart();
        own.work();

        assertThat(own.bytes()).isEqualTo(whole);
    }

    @Test
    void completesARepairThatACrashInterrupted() throws Exception {
        Copy own = copy();
        Copy other = copy();
        own.write(11, 0, new byte[4 * BATCH_BYTES]);
        other.isDown = true;
        own.verify();
        Path kept = Files.copy(own.file(11), Path.of(own.file(11) + ".11.damaged"));
        byte[] damaged = Files.readAllBytes(kept);
        Files.write(Path.of(own.file(11) + ".healing-x.deleted"), new byte[9]);
        own.write(11, 0, Arrays.copyOfRange(other.bytes(), 11 * BATCH_BYTES, 11 * BATCH_BYTES + 90));
        other.isDown = false;

        own.restart();
        own.work();

        assertThat(own.bytes()).isEqualTo(other.bytes());
        assertThat(kept).hasBinaryContent(damaged);
        assertThat(own.files("healing")).isEmpty();
    }

    @Test
    void keepsThreeDamagedFilesOfAPartition() throws Exception {
        Copy own = copy();
        copy();

        for (int offset = 1; offset <= 5; offset++) {
            own.flipValue(offset);
            own.verify();
        }

        assertThat(own.files("damaged")).hasSize(3);
    }
}
