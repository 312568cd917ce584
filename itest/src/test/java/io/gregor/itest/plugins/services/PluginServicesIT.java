package io.gregor.itest.plugins.services;

import static io.gregor.itest.cluster.Waits.get;
import static io.gregor.itest.cluster.Waits.soon;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.api.cluster.Topics;
import io.gregor.itest.Background;
import io.gregor.itest.GregorProcess;
import io.gregor.itest.update.NextRelease;
import io.gregor.testkit.RawClient;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.types.RawTaggedField;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.ProduceRequest;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** A plugin that is there before the node starts uses its services, with an authorizer. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class PluginServicesIT {
    private GregorProcess node;
    private Admin admin;

    @BeforeAll
    void start(@TempDir Path home) throws IOException {
        ProbeClient.deploy(home, "1.0.0");
        node = GregorProcess.start(
                home,
                "authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                "allow.everyone.if.no.acl.found=true");
        admin = Admin.create(Map.of("bootstrap.servers", node.bootstrap()));
        assertThat(call("early")).as("what it has asked for in its activation").startsWith("{");
    }

    @AfterAll
    void stop() {
        admin.close();
        try (GregorProcess stopped = node) {
            stopped.stop();
            assertThat(stopped.loggedErrors()).isEmpty();
        }
    }

    @Test
    void callerNeedsRightsAndThePluginHasItsOwn() {
        call("create private");
        assertThat(call("append private first")).isEqualTo("private-0@0");

        get(admin.createAcls(List.of(acl("*", AclPermissionType.ALLOW), acl("127.0.0.2", AclPermissionType.DENY)))
                .all());

        awaitAnswer("may-read private", "false");
        assertThat(call("append private second")).startsWith("TOPIC_AUTHORIZATION_FAILED: operation=WRITE");
        assertThat(call("follow private")).startsWith("TOPIC_AUTHORIZATION_FAILED: operation=READ");
        assertThat(call("own-append private third")).isEqualTo("private-0@1");
    }

    @Test
    void filterWaitsForItsDeadLetterEvenInsideThePluginsOwnAppend() {
        call("create letters");
        guard("orders");
        assertThat(call("follow orders")).as("the filter does not read").isEqualTo("following");
        call("follow letters");

        assertThat(call("own-append orders bad")).isEqualTo("orders-0@0");
        assertThat(call("append orders bad")).isEqualTo("orders-0@1");

        awaitAnswer("seen orders", "letters-0@0 letters-0@1");
        awaitAnswer("seen letters", "bad bad");
    }

    @Test
    void filterSeesTheCallerAndOnlyABrokerMayNameOne() throws IOException {
        guard("named");
        call("follow named");
        ResourcePattern whole = new ResourcePattern(ResourceType.CLUSTER, "kafka-cluster", PatternType.LITERAL);
        get(admin.createAcls(List.of(new AclBinding(
                        whole,
                        new AccessControlEntry(
                                "User:ANONYMOUS", "127.0.0.1", AclOperation.ALL, AclPermissionType.ALLOW))))
                .all());
        awaitAnswer("may-act", "false");

        call("append named who");
        call("own-append named who");
        assertThat(claim(ProbeClient.connect(node.port()))).containsOnly(Errors.CLUSTER_AUTHORIZATION_FAILED);
        assertThat(claim(RawClient.connect(node.port()))).containsOnly(Errors.NONE);

        awaitAnswer("seen named", "User:ANONYMOUS@127.0.0.2 User:ANONYMOUS@127.0.0.1 User:admin@1.2.3.4");
    }

    private static Set<Errors> claim(RawClient sender) throws IOException {
        try (sender) {
            ProduceRequest claim = produce("named", "who", 1);
            claim.data().unknownTaggedFields().add(claimOf("admin"));
            RequestHeader header = new RequestHeader(ApiKeys.PRODUCE, claim.version(), Topics.CLIENT_ID, 1);
            sender.sendBytes(RawClient.frame(claim.serializeWithHeader(header)).array());
            return AbstractResponse.parseResponse(sender.readFrame(), header)
                    .errorCounts()
                    .keySet();
        }
    }

    @Test
    void stateIsInternalAndHasADeadline() {
        String topic = "__gregor_state_probe";
        ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);

        assertThat(get(admin.listTopics().names())).doesNotContain(topic);
        assertThat(get(admin.describeTopics(List.of(topic)).allTopicNames())
                        .get(topic)
                        .isInternal())
                .isTrue();
        assertThat(node.shell("topic:list topic=" + topic + " -o json").output())
                .contains("\"internal\":true");
        assertThat(get(admin.describeConfigs(List.of(resource)).all())
                        .get(resource)
                        .get("max.compaction.lag.ms")
                        .value())
                .isEqualTo("3600000");
    }

    @Test
    void handlerAndRecordFilterThrottle() throws IOException {
        guard("throttled");
        try (RawClient client = ProbeClient.connect(node.port())) {
            long beganNs = System.nanoTime();

            ProbeClient.call(client, "throttle");
            client.send(produce("throttled", "slow", 0), 1);
            assertThat(client.call(produce("throttled", "slow", 1), 2).throttleTimeMs())
                    .isEqualTo(300);
            assertThat(client.call(produce("throttled", "fast", 1), 3).throttleTimeMs())
                    .isZero();

            assertThat(Duration.ofNanos(System.nanoTime() - beganNs)).isGreaterThan(Duration.ofMillis(890));
        }
    }

    @Test
    void nextVersionOfThePluginHasTheStateAndTheTask() throws IOException {
        long epoch = awaitEpochAbove(0);
        String instance = call("instance");
        call("put colour green");

        ProbeClient.deploy(node.home(), "1.0.1");

        awaitEpochAbove(epoch);
        assertThat(call("instance")).isNotEqualTo(instance);
        assertThat(call("read colour")).isEqualTo("green");
        assertThat(call("read epochs")).contains(epoch + " ");
    }

    @Test
    void pluginWorksOnThroughAnUpdate(@TempDir Path releases) throws IOException {
        Path next = NextRelease.in(releases, "9.0.1")
                .changing(List.of("services", "metadata"))
                .directory();
        long epoch = awaitEpochAbove(0);
        String instance = call("instance");
        call("create steady");
        call("follow steady");
        List<String> written = new ArrayList<>();

        var update = Background.supply(() -> node.shell("update:apply " + next + " --for 100ms"));
        try (RawClient client = ProbeClient.connect(node.port())) {
            for (int after = 0; after < 3; after += update.isDone() ? 1 : 0) {
                String value = Integer.toString(written.size());
                assertThat(ProbeClient.call(client, "append steady " + value)).isEqualTo("steady-0@" + value);
                written.add(value);
            }
        }

        assertThat(get(update).status()).as(get(update).output()).isZero();
        awaitAnswer("seen steady", String.join(" ", written));
        awaitEpochAbove(epoch);
        assertThat(call("directories")).isEqualTo("[1]");
        assertThat(call("instance")).isEqualTo(instance);
    }

    private void guard(String topic) {
        get(admin.createTopics(List.of(new NewTopic(topic, 1, (short) 1)
                        .configs(Map.of("filter.letters.topic", "letters", "retention.ms", "-1"))))
                .all());
        soon().untilAsserted(() -> assertThat(call("topic " + topic))
                .contains("settings={retention.ms=-1}", "{filter.letters.topic=letters}"));
        get(admin.listOffsets(Map.of(new TopicPartition(topic, 0), OffsetSpec.latest()))
                .all());
    }

    private static ProduceRequest produce(String topic, String value, int acks) {
        ProduceRequestData data = new ProduceRequestData().setAcks((short) acks).setTimeoutMs(30_000);
        data.topicData()
                .add(new TopicProduceData()
                        .setName(topic)
                        .setPartitionData(List.of(new PartitionProduceData()
                                .setRecords(MemoryRecords.withRecords(
                                        Compression.NONE, new SimpleRecord(value.getBytes(UTF_8)))))));
        return ProduceRequest.builder(data).build((short) 12);
    }

    /** The field in which a broker names its caller. Later releases must still read it. */
    private static RawTaggedField claimOf(String user) {
        ByteBuffer field = ByteBuffer.allocate(100);
        Stream.of("\1\2\3\4", "User", user, "PLAINTEXT", "PLAINTEXT", "app", "")
                .forEach(part -> field.putInt(part.length()).put(part.getBytes(UTF_8)));
        return new RawTaggedField(10_001, Arrays.copyOf(field.array(), field.position()));
    }

    private static AclBinding acl(String host, AclPermissionType permission) {
        return new AclBinding(
                new ResourcePattern(ResourceType.TOPIC, "private", PatternType.LITERAL),
                new AccessControlEntry("User:ANONYMOUS", host, AclOperation.ALL, permission));
    }

    private long awaitEpochAbove(long epoch) {
        return soon().until(() -> Long.parseLong(call("epoch")), found -> found > epoch);
    }

    private void awaitAnswer(String command, String expected) {
        soon().untilAsserted(() -> assertThat(call(command)).isEqualTo(expected));
    }

    private String call(String command) {
        return ProbeClient.call(node.port(), command);
    }
}
