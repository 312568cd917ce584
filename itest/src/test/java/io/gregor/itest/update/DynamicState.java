package io.gregor.itest.update;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.gregor.example.echo.client.EchoClient;
import io.gregor.itest.GregorProcess;
import io.gregor.itest.cluster.Waits;
import io.gregor.itest.plugins.ExamplePlugin;
import io.gregor.itest.security.SecuredNode;
import io.gregor.itest.settings.Ranges;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * What a node has learned since its start: a listener, a number of network threads, a default of the logs, SCRAM users,
 * ACLs, plugins, and a topic with many partitions. Each is checked by its effect. Owned by the test thread.
 */
final class DynamicState {
    private static final String WIDE = "wide";
    private static final int STEP_BYTES = 100_000;

    private final SecuredNode secured;
    private final GregorProcess node;
    private final int partitions;
    private final int extraPort = GregorProcess.freePort();

    /** Decides the values of the settings, and how many topics bob may see. */
    private int changes;

    DynamicState(SecuredNode secured, int partitions) {
        this.secured = secured;
        this.node = secured.process();
        this.partitions = partitions;
    }

    /** Also allows alice to use all topics. */
    void create() throws Exception {
        secured.addScramUsers();
        ExamplePlugin.drop(node, "echo");
        Ranges.deploy(List.of(node.home()));
        try (Admin admin = Admin.create(secured.clients())) {
            Waits.get(admin.createTopics(List.of(new NewTopic(WIDE, partitions, (short) 1)))
                    .all());
            allow(admin, "alice", ResourcePattern.WILDCARD_RESOURCE);
            set(
                    admin,
                    "listeners=" + secured.listeners() + ",EXTRA://127.0.0.1:" + extraPort,
                    "listener.security.protocol.map=PLAINTEXT:PLAINTEXT,SSL:SSL,SASL_PLAINTEXT:SASL_PLAINTEXT,"
                            + "SASL_SSL:SASL_SSL,CONTROLLER:PLAINTEXT,EXTRA:PLAINTEXT");
        }
        change();
    }

    /** Changes the threads, the default and the ACLs once more, and waits for the effect. */
    void change() {
        changes++;
        try (Admin admin = Admin.create(secured.clients())) {
            set(
                    admin,
                    "num.network.threads=" + networkThreads(),
                    "message.max.bytes=" + maxBytes(),
                    "range.ceiling=" + changes);
            Waits.get(admin.createTopics(List.of(new NewTopic(topicOfBob(changes), 1, (short) 1)))
                    .all());
            allow(admin, "bob", topicOfBob(changes));
        }
        assertHolds();
    }

    /** Waits, because a change and a start take effect a moment after their response. */
    void assertHolds() {
        await().ignoreExceptions().untilAsserted(() -> {
            assertThat(node.shell("processor:list").output().lines())
                    .filteredOn(line -> line.contains("network-thread-1-EXTRA-"))
                    .hasSize(networkThreads());
            try (EchoClient echo = EchoClient.connect("127.0.0.1", extraPort, Waits.LIMIT)) {
                assertThat(echo.echo("hello".getBytes(UTF_8))).asString(UTF_8).isEqualTo("hello");
            }
            assertThat(node.shell("topic:set " + WIDE + " " + Ranges.MAX + "=-1")
                            .output()
                            .strip())
                    .endsWith("from min to " + changes);
            assertBobSeesOnlyHisTopics();
            assertAllPartitionsRespond();
            assertLimitOfRecords();
        });
    }

    private void assertBobSeesOnlyHisTopics() {
        try (Admin bob = Admin.create(secured.clients(SecurityProtocol.SASL_PLAINTEXT, "SCRAM-SHA-256", "bob"))) {
            assertThat(Waits.get(bob.listTopics().names()))
                    .containsExactlyInAnyOrderElementsOf(IntStream.rangeClosed(1, changes)
                            .mapToObj(DynamicState::topicOfBob)
                            .toList());
        }
    }

    private void assertAllPartitionsRespond() {
        Map<TopicPartition, OffsetSpec> all = IntStream.range(0, partitions)
                .boxed()
                .collect(Collectors.toMap(index -> new TopicPartition(WIDE, index), index -> OffsetSpec.latest()));
        try (Admin admin = Admin.create(secured.clients())) {
            assertThat(Waits.get(admin.listOffsets(all).all())).hasSize(partitions);
        }
    }

    /** The topic is older than the default, and the producer uses the added listener. */
    private void assertLimitOfRecords() {
        Map<String, Object> settings = Map.of("bootstrap.servers", "127.0.0.1:" + extraPort);
        try (var producer = new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer())) {
            Waits.get(producer.send(record(maxBytes() - STEP_BYTES / 2)));
            assertThatThrownBy(() -> Waits.get(producer.send(record(maxBytes() + 1))))
                    .hasCauseInstanceOf(RecordTooLargeException.class);
        }
    }

    private static ProducerRecord<byte[], byte[]> record(int bytes) {
        return new ProducerRecord<>(WIDE, 0, null, new byte[bytes]);
    }

    /** Never the default of 3. */
    private int networkThreads() {
        return changes % 2 == 0 ? 4 : 2;
    }

    private int maxBytes() {
        return changes * STEP_BYTES;
    }

    private static String topicOfBob(int number) {
        return "of-bob-" + number;
    }

    private static void allow(Admin admin, String user, String topic) {
        Waits.get(admin.createAcls(List.of(new AclBinding(
                        new ResourcePattern(ResourceType.TOPIC, topic, PatternType.LITERAL),
                        new AccessControlEntry("User:" + user, "*", AclOperation.ALL, AclPermissionType.ALLOW))))
                .all());
    }

    private static void set(Admin admin, String... settings) {
        List<AlterConfigOp> all = Stream.of(settings)
                .map(setting -> setting.split("=", 2))
                .map(parts -> new AlterConfigOp(new ConfigEntry(parts[0], parts[1]), AlterConfigOp.OpType.SET))
                .toList();
        Waits.get(admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.BROKER, "1"), all))
                .all());
    }
}
