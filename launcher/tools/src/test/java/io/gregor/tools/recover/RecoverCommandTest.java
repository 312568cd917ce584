package io.gregor.tools.recover;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.shared.metadata.Recovery;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.metadata.FeatureLevelRecord;
import org.apache.kafka.common.metadata.NoOpRecord;
import org.apache.kafka.common.metadata.PartitionRecord;
import org.apache.kafka.common.metadata.ProducerIdsRecord;
import org.apache.kafka.common.metadata.TopicRecord;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.ObjectSerializationCache;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.metadata.MetadataRecordSerde;
import org.apache.kafka.metadata.PartitionRegistration;
import org.apache.kafka.server.common.ApiMessageAndVersion;
import org.apache.kafka.server.common.MetadataVersion;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The node is controller 1 of a static quorum, and its copy ends at offset 5. */
class RecoverCommandTest {
    private static final Uuid TOPIC = Uuid.randomUuid();
    private static final int EPOCH = 3;

    @TempDir
    Path home;

    private Path folder;
    private long nextOffset;
    private Instant now = Instant.parse("2027-01-01T00:01:00Z");

    @BeforeEach
    void survive() throws IOException {
        folder = Files.createDirectories(home.resolve("data/__cluster_metadata-0"));
        Files.write(
                folder.resolveSibling("meta.properties"),
                List.of("version=1", "node.id=1", "cluster.id=" + TOPIC, "directory.id=" + Uuid.randomUuid()));
        // Nothing listens at these ports.
        configure("1@127.0.0.1:1,2@127.0.0.1:2,3@127.0.0.1:3");
        append(new FeatureLevelRecord()
                .setName(MetadataVersion.FEATURE_NAME)
                .setFeatureLevel(MetadataVersion.LATEST_PRODUCTION.featureLevel()));
        append(new TopicRecord().setName("orders").setTopicId(TOPIC));
        append(new PartitionRecord()
                .setPartitionId(0)
                .setTopicId(TOPIC)
                .setReplicas(List.of(4, 5))
                .setIsr(List.of(4))
                .setLeader(4)
                .setLeaderEpoch(7)
                .setPartitionEpoch(9));
        append(new ProducerIdsRecord().setNextProducerId(2_000));
        append(new NoOpRecord());
    }

    private void configure(String voters) throws IOException {
        Files.write(
                home.resolve("server.properties"),
                List.of(
                        "process.roles=controller",
                        "node.id=1",
                        "controller.quorum.voters=" + voters,
                        "controller.listener.names=CONTROLLER",
                        "listeners=CONTROLLER://127.0.0.1:1",
                        "log.dirs=data"));
    }

    private void append(ApiMessage message) throws IOException {
        ApiMessageAndVersion versioned = new ApiMessageAndVersion(message, (short) 0);
        ObjectSerializationCache cache = new ObjectSerializationCache();
        byte[] bytes = new byte[MetadataRecordSerde.INSTANCE.recordSize(versioned, cache)];
        MetadataRecordSerde.INSTANCE.write(versioned, cache, new ByteBufferAccessor(ByteBuffer.wrap(bytes)));
        Files.write(
                folder.resolve("0".repeat(20) + ".log"),
                Utils.toArray(
                        MemoryRecords.withRecords(nextOffset++, Compression.NONE, EPOCH, new SimpleRecord(0, bytes))
                                .buffer()),
                StandardOpenOption.CREATE,
                StandardOpenOption.APPEND);
    }

    /** Returns the exit status, and then all that the command has printed. */
    private String recover(String... options) {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(text, true, UTF_8);
        List<String> words = Stream.concat(Stream.of(home + "/server.properties"), Stream.of(options))
                .toList();
        return RecoverCommand.run(words, home, () -> now, out, out) + " " + text.toString(UTF_8);
    }

    private List<Path> files() throws IOException {
        try (Stream<Path> all = Files.walk(home)) {
            return all.sorted().toList();
        }
    }

    private Path kept() throws IOException {
        return files().stream()
                .filter(file -> file.toString().endsWith("-stray"))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void aDryRunNamesTheLastChangeAndWritesNothing() throws IOException {
        List<Path> before = files();

        assertThat(recover()).startsWith("0 ").contains("epoch=3 offset=5", "offset=3 time=1970", "dry run");
        assertThat(files()).isEqualTo(before);
    }

    @Test
    void aRecoveryForgetsTheLeadersRaisesTheNumbersAndKeepsThePreviousFolder() throws IOException {
        assertThat(recover("--yes")).startsWith("0 ").contains("controller.quorum.bootstrap.servers=127.0.0.1:1");

        MetadataCopy recovered = new MetadataCopy(folder);
        PartitionRegistration partition = recovered.image().topics().getPartition(TOPIC, 0);
        assertThat(partition).matches(Recovery::waits);
        assertThat(partition.leaderEpoch).isEqualTo(1_000_060);
        assertThat(partition.partitionEpoch).isEqualTo(1_000_060);
        assertThat(recovered.image().producerIds().nextProducerId()).isEqualTo(1_000_060_000_000L);
        assertThat(recovered.endOffset()).isEqualTo(5 + Recovery.OFFSET_MARGIN);
        assertThat(recovered.epoch()).isEqualTo(1_000_060);
        assertThat(recovered.voters().voterIds()).containsExactly(1);
        assertThat(new MetadataCopy(kept()).endOffset()).isEqualTo(5);
    }

    @Test
    void aSecondRecoveryFromAnOldCopyRisesAboveTheFirst() throws IOException {
        recover("--yes");
        now = now.plusSeconds(30);

        assertThat(recover("--from", kept().toString(), "--yes")).startsWith("0 ");
        assertThat(new MetadataCopy(folder).endOffset()).isEqualTo(5 + 2 * Recovery.OFFSET_MARGIN);
    }

    @Test
    void aControllerThatKnowsNothingOfAnEarlierRecoveryRisesAboveIt() throws IOException {
        recover("--yes");
        Utils.delete(folder.toFile());
        now = now.plusSeconds(30);

        assertThat(recover("--from", kept().toString(), "--yes")).startsWith("0 ");
        MetadataCopy recovered = new MetadataCopy(folder);
        assertThat(recovered.epoch()).isEqualTo(1_000_090);
        assertThat(recovered.image().topics().getPartition(TOPIC, 0).leaderEpoch)
                .isEqualTo(1_000_090);
        assertThat(recovered.image().producerIds().nextProducerId()).isEqualTo(1_000_090_000_000L);
    }

    @Test
    void aClockThatIsBehindStillRaisesTheNumbersOfTheCopy() throws IOException {
        recover("--yes");
        now = Instant.EPOCH;

        assertThat(recover("--yes")).startsWith("0 ");
        MetadataCopy recovered = new MetadataCopy(folder);
        assertThat(recovered.epoch()).isEqualTo(2_000_060);
        assertThat(recovered.image().producerIds().nextProducerId()).isEqualTo(2_000_060_000_000L);
    }

    @Test
    void itRefusesWhileAControllerAnswersThatOnlyTheFileKnows() throws IOException {
        try (ServerSocket joined = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            configure("\ncontroller.quorum.bootstrap.servers=127.0.0.1:" + joined.getLocalPort());

            assertThat(recover("--yes")).startsWith("1 ").contains("bootstrap.servers answers at");
        }
    }

    @Test
    void itRefusesWhileAnOldVoterAnswers() throws IOException {
        try (ServerSocket voter = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            configure("1@127.0.0.1:1,2@127.0.0.1:" + voter.getLocalPort());

            assertThat(recover("--yes")).startsWith("1 ").contains("nothing was changed: voter=2");
        }
        assertThat(new MetadataCopy(folder).endOffset()).isEqualTo(5);
    }

    @Test
    void itRefusesACopyWithAGapAnEmptyCopyAndTheCopyOfAnotherCluster() throws IOException {
        Path other = Files.createDirectories(home.resolve("other/copy"));
        assertThat(recover("--from", other.toString(), "--yes"))
                .startsWith("1 ")
                .contains("no metadata");

        Files.write(other.resolveSibling("meta.properties"), List.of("version=1", "node.id=2", "cluster.id=other"));
        assertThat(recover("--from", other.toString(), "--yes"))
                .startsWith("1 ")
                .contains("another cluster.id");

        nextOffset++;
        append(new NoOpRecord());
        assertThat(recover("--yes")).startsWith("1 ").contains("lacks the records from offset=5 on");
    }
}
