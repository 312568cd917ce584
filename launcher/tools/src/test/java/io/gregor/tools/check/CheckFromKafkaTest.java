package io.gregor.tools.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.tools.check.CheckedNode.Report;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.metadata.ConfigRecord;
import org.apache.kafka.common.metadata.FeatureLevelRecord;
import org.apache.kafka.common.metadata.PartitionRecord;
import org.apache.kafka.common.metadata.TopicRecord;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.common.utils.internals.AppInfoParser;
import org.apache.kafka.server.common.MetadataVersion;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CheckFromKafkaTest {
    private static final String LOG = "00000000000000000000.log";

    @TempDir
    Path root;

    private CheckedNode node;

    @BeforeEach
    void files() throws IOException {
        node = new CheckedNode(root);
        node.format();
    }

    @Test
    void passesAStockNodeAndLeavesItsFilesAlone() throws IOException {
        node.jar("kafka/libs/kafka_2.13-" + AppInfoParser.getVersion() + ".jar", "kafka.Kafka");
        node.store(LOG, 0, metadataVersion(MetadataVersion.LATEST_PRODUCTION.featureLevel()));
        byte[] whole = Files.readAllBytes(node.metadata.resolve(LOG));
        Files.write(node.metadata.resolve(LOG), Arrays.copyOf(whole, 30), StandardOpenOption.APPEND);

        Report report = node.check("--from-kafka");

        assertThat(report.status()).isZero();
        assertThat(report.under("Fine"))
                .anySatisfy(one -> assertThat(one).contains("same defaults"))
                .anySatisfy(one -> assertThat(one).contains(CheckedNode.CLUSTER))
                .anySatisfy(one -> assertThat(one).contains("metadata.version=" + MetadataVersion.LATEST_PRODUCTION));
        assertThat(node.metadata.resolve(LOG)).hasSize(whole.length + 30);
        assertThat(root.resolve("data/meta.properties")).content().doesNotContain("directory.id");
        assertThat(root.resolve("home")).doesNotExist();
    }

    @Test
    void zooKeeperModeIsOneFinding() throws IOException {
        Files.write(
                node.file,
                List.of("broker.id=0", "zookeeper.connect=127.0.0.1:2181", "zookeeper.session.timeout.ms=1"));

        Report report = node.check("--from-kafka");

        assertThat(report.under("Stops"))
                .satisfiesExactlyInAnyOrder(one -> assertThat(one).contains("ZooKeeper", "Kafka 3.9"));
    }

    @Test
    void relativeDirectoryStopsTheMove() throws IOException {
        node.add("log.dirs=kafka-logs");

        Report report = node.check("--from-kafka");

        assertThat(report.under("Stops"))
                .anySatisfy(one -> assertThat(one).contains("log.dirs=kafka-logs is relative"));
    }

    @Test
    void unsupportedMetadataVersionStopsTheMove() throws IOException {
        node.store(LOG, 0, metadataVersion((short) 999));

        Report report = node.check("--from-kafka");

        assertThat(report.under("Stops"))
                .satisfiesExactlyInAnyOrder(one -> assertThat(one).contains("metadata.version=999"));
    }

    @Test
    void namesWhatIsReadDifferentlyWithoutSecrets() throws IOException {
        node.add(
                "log.roll.ms=1000",
                "log.roll.hours=2",
                "ssl.key.password=hunter22\u00fc",
                "kafka.metrics.reporters=a.Csv");
        node.environment.putAll(Map.of("JMX_PORT", "9999", "KAFKA_OPTS", "-Dvault.pin=hunter33"));
        node.jar("kafka/libs/kafka_2.13-3.9.1.jar", "kafka.Kafka");

        Report report = node.check("--from-kafka");

        assertThat(report.status()).isZero();
        assertThat(report.text()).contains("-Dvault.pin").doesNotContain("hunter");
        assertThat(report.under("Differs"))
                .anySatisfy(one -> assertThat(one).contains("Kafka prefers log.roll.ms"))
                .anySatisfy(one -> assertThat(one).contains("ssl.key.password=[hidden]", "UTF-8"))
                .anySatisfy(one -> assertThat(one).contains("a.Csv is ignored"))
                .anySatisfy(one -> assertThat(one).contains("JMX_PORT"))
                .anySatisfy(one -> assertThat(one).contains("Kafka 3.9.1"));
    }

    @Test
    void tellsWhatEachPluginNeeds() throws IOException {
        node.jar("kafka/libs/rules.jar", "a.Rules", "b.Library");
        node.jar("kafka/libs/library.jar", "b.Library", "kafka.server.KafkaConfig");
        node.jar("kafka/libs/plain.jar", "a.Plain", "c.Json", Utils.class.getName(), "java.lang.Object");
        node.jar("kafka/libs/json.jar", "c.Json");
        node.jar("kafka/libs/old.jar", "a.Old", "org.apache.kafka.common.Gone");
        node.add(
                "authorizer.class.name=a.Rules",
                "metric.reporters=a.Plain,a.Old",
                "listener.name.x.plain.sasl.jaas.config=a.Login required;");

        Report report = node.check("--from-kafka");

        assertThat(report.under("Stops"))
                .satisfiesExactlyInAnyOrder(
                        one -> assertThat(one)
                                .contains("rules.jar needs Kafka's Scala core", "kafka.server.KafkaConfig"),
                        one -> assertThat(one)
                                .contains("plain.jar is on Kafka's class path", "a folder in", "uses: json.jar ("),
                        one -> assertThat(one).contains("old.jar", "common.Gone"),
                        one -> assertThat(one).contains("a.Login", "none of the jars"));
    }

    @Test
    void readsDynamicConfigsFromTheSnapshotAndTheLogAfterIt() throws IOException {
        node.store(LOG, 0, config("1", "metric.reporters", "a.Deleted"));
        node.store("00000000000000000001-0000000001.checkpoint", 0, config("", "log.flush.interval.ms", "-1"));
        node.store(LOG, 1, config("1", "num.io.thread", "4"), config("2", "metric.reporters", "a.OfAnotherNode"));

        Report report = node.check("--from-kafka");

        assertThat(report.status()).isZero();
        assertThat(report.under("Differs"))
                .anySatisfy(one -> assertThat(one).contains("never flushed", "dynamic default config"))
                .anySatisfy(one -> assertThat(one).contains("not applied: num.io.thread=[hidden]"));
    }

    @Test
    void warnsOfTopicsThatNeedThisNode() throws IOException {
        topic(0, "alone", List.of(1));
        topic(2, "replicated", List.of(1, 2));
        topic(4, "__transaction_state", List.of(2));

        Report report = node.check("--from-kafka");

        assertThat(report.under("Warnings")).anySatisfy(one -> assertThat(one).contains("restarts: alone;"));
        assertThat(report.under("Differs")).anySatisfy(one -> assertThat(one).contains("transactions are in use"));
        assertThat(report.text()).doesNotContain("share groups");
    }

    @Test
    void givesNoVerdictIfTheClusterCannotBeAsked() throws IOException {
        Report report = node.check("--from-kafka", "--bootstrap-server", "127.0.0.1");

        assertThat(report.status()).isEqualTo(2);
        assertThat(report.under("Not checked"))
                .anySatisfy(one -> assertThat(one).contains("cannot be asked"));
    }

    private void topic(long offset, String name, List<Integer> replicas) throws IOException {
        Uuid id = Uuid.randomUuid();
        node.store(
                LOG,
                offset,
                new TopicRecord().setName(name).setTopicId(id),
                new PartitionRecord()
                        .setTopicId(id)
                        .setReplicas(replicas)
                        .setIsr(replicas)
                        .setLeader(replicas.get(0)));
    }

    private static FeatureLevelRecord metadataVersion(short level) {
        return new FeatureLevelRecord().setName(MetadataVersion.FEATURE_NAME).setFeatureLevel(level);
    }

    private static ConfigRecord config(String broker, String key, String value) {
        return new ConfigRecord()
                .setResourceType(ConfigResource.Type.BROKER.id())
                .setResourceName(broker)
                .setName(key)
                .setValue(value);
    }
}
