package io.gregor.itest.longrun;

import static io.gregor.itest.cluster.Waits.get;
import static io.gregor.itest.cluster.Waits.soon;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gregor.itest.GregorProcess;
import io.gregor.itest.LongRun;
import io.gregor.itest.cluster.Cluster;
import io.gregor.itest.cluster.GregorNode;
import io.gregor.itest.cluster.NodeSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialAlteration;
import org.apache.kafka.clients.admin.UserScramCredentialDeletion;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.HeartbeatRequest;
import org.apache.kafka.common.requests.HeartbeatResponse;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.scram.ScramLoginModule;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Pauses a broker until the controller has deleted the log that it needs, so that it gets all changes in one snapshot.
 * Kafka's Raft client deletes old log only once a minute. Owned by the test thread.
 */
@LongRun(property = "gregor.it.snapshot")
class BrokerLoadsSnapshotIT {
    private static final int PAUSED = 1;
    private static final int OTHER = 2;
    private static final List<Integer> BOTH = List.of(PAUSED, OTHER);
    private static final TopicPartition KEPT = new TopicPartition("kept", 0);
    private static final TopicPartition MOVED = new TopicPartition("moved", 0);
    private static final TopicPartition DELETED = new TopicPartition("deleted", 0);
    private static final TopicPartition AGAIN = new TopicPartition("again", 0);
    private static final TopicPartition OFFSETS = new TopicPartition(Topic.GROUP_METADATA_TOPIC_NAME, 0);
    private static final int SASL_PORT = GregorProcess.freePort();
    private static final List<String> SETTINGS = List.of(
            GregorProcess.SHORT_SESSION,
            GregorProcess.SHORT_HEARTBEAT,
            "authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer",
            "super.users=User:ANONYMOUS",
            "offsets.topic.num.partitions=1");

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    static Path directory;

    private static Cluster cluster;

    @BeforeAll
    static void changeTheMetadataWhileABrokerIsPaused() throws IOException {
        cluster = new Cluster(
                directory, spec -> new GregorNode(spec.with(SETTINGS).with(settingsOf(spec))));
        cluster.add(Cluster.CONTROLLER, PAUSED, OTHER);
        prepare();
        cluster.pause(PAUSED);
        cluster.awaitFenced(PAUSED);
        change();
        long changed =
                get(cluster.admin().describeMetadataQuorum().quorumInfo()).highWatermark();
        soon().alias("the controller deletes its log")
                .atMost(Duration.ofMinutes(3))
                .until(
                        () -> offsetsOfMetadataFiles(Cluster.CONTROLLER, ".log"),
                        bases -> !bases.isEmpty() && bases.stream().allMatch(base -> base >= changed));
        cluster.resume(PAUSED);
        cluster.topics().awaitIsr(AGAIN, PAUSED, OTHER);
        assertThat(offsetsOfMetadataFiles(PAUSED, ".checkpoint")).anyMatch(end -> end >= changed);
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    private static List<String> settingsOf(NodeSpec spec) {
        return switch (spec.id()) {
            case Cluster.CONTROLLER ->
                List.of(
                        "metadata.log.max.snapshot.interval.ms=2000",
                        "metadata.log.segment.ms=2000",
                        "metadata.max.retention.bytes=1");
            case PAUSED ->
                List.of(
                        "listeners=" + spec.setting("listeners").orElseThrow() + ",SASL://127.0.0.1:" + SASL_PORT,
                        "listener.security.protocol.map="
                                + spec.setting("listener.security.protocol.map").orElseThrow()
                                + ",SASL:SASL_PLAINTEXT",
                        "sasl.enabled.mechanisms=SCRAM-SHA-256",
                        "listener.name.sasl.scram-sha-256.sasl.jaas.config=" + ScramLoginModule.class.getName()
                                + " required;");
            default -> List.of();
        };
    }

    private static void prepare() {
        cluster.topics().create(KEPT.topic(), List.of(PAUSED), "max.message.bytes=200");
        Stream.of(MOVED, DELETED, AGAIN, OFFSETS)
                .forEach(one -> cluster.topics().create(one.topic(), BOTH));
        cluster.clients().write(KEPT, List.of("before"));
        cluster.clients().write(AGAIN, List.of("old", "older"));
        alterUsers(user("alice"), user("bob"));
        get(cluster.admin().createAcls(List.of(right("alice"), right("bob"))).all());
        soon().ignoreExceptions().untilAsserted(() -> Stream.of("alice", "bob").forEach(user -> describeAs(user)));
        soon().until(() -> heartbeat() == Errors.UNKNOWN_MEMBER_ID);
    }

    private static void change() {
        for (TopicPartition partition : List.of(MOVED, OFFSETS)) {
            cluster.topics().reassign(partition, List.of(OTHER));
            cluster.topics().awaitReplicas(partition, List.of(OTHER));
        }
        get(cluster.admin()
                .deleteTopics(List.of(DELETED.topic(), AGAIN.topic()))
                .all());
        cluster.topics().create(AGAIN.topic(), List.of(OTHER, PAUSED));
        cluster.clients().write(AGAIN, List.of("new"));
        AlterConfigOp unlimited =
                new AlterConfigOp(new ConfigEntry("max.message.bytes", null), AlterConfigOp.OpType.DELETE);
        get(cluster.admin()
                .incrementalAlterConfigs(
                        Map.of(new ConfigResource(ConfigResource.Type.TOPIC, KEPT.topic()), List.of(unlimited)))
                .all());
        alterUsers(new UserScramCredentialDeletion("bob", ScramMechanism.SCRAM_SHA_256), user("carol"));
        get(cluster.admin().deleteAcls(List.of(right("alice").toFilter())).all());
        get(cluster.admin().createAcls(List.of(right("carol"))).all());
    }

    @Test
    void replicasThatWereMovedOrDeletedAreGone() {
        assertThat(List.of(MOVED, OFFSETS, DELETED))
                .allSatisfy(partition ->
                        assertThat(cluster.logs().directory(PAUSED, partition)).isEmpty());
    }

    @Test
    void coordinatorOfAMovedPartitionHasResigned() {
        soon().untilAsserted(() -> assertThat(heartbeat()).isEqualTo(Errors.NOT_COORDINATOR));
    }

    @Test
    void topicThatWasCreatedAgainHasOnlyItsOwnRecords() {
        cluster.topics().moveLeader(AGAIN, PAUSED);

        assertThat(cluster.clients().read(AGAIN)).containsExactly("new");
    }

    @Test
    void unchangedReplicaKeepsItsRecordsAndLosesADeletedConfig() {
        String large = "x".repeat(1_000);

        cluster.clients().write(KEPT, List.of(large));

        assertThat(cluster.clients().read(KEPT)).containsExactly("before", large);
    }

    @Test
    void deletedUserCannotLogIn() {
        assertThatThrownBy(() -> describeAs("bob")).hasRootCauseInstanceOf(SaslAuthenticationException.class);
    }

    @Test
    void deletedAclAllowsNothing() {
        assertThatThrownBy(() -> describeAs("alice")).hasRootCauseInstanceOf(TopicAuthorizationException.class);
    }

    @Test
    void newUserHasItsNewAcl() {
        assertThat(describeAs("carol")).isEqualTo(KEPT.topic());
    }

    private static List<Long> offsetsOfMetadataFiles(int node, String suffix) throws IOException {
        Path metadata = cluster.spec(node).logDirs().get(0).resolve(Topic.CLUSTER_METADATA_TOPIC_PARTITION.toString());
        try (Stream<Path> files = Files.list(metadata)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.endsWith(suffix))
                    .map(name -> Long.valueOf(name.split("[-.]")[0]))
                    .toList();
        }
    }

    private static Errors heartbeat() {
        HeartbeatRequestData data =
                new HeartbeatRequestData().setGroupId("group").setMemberId("nobody");
        return ((HeartbeatResponse) cluster.call(PAUSED, new HeartbeatRequest.Builder(data).build())).error();
    }

    private static String describeAs(String user) {
        Map<String, Object> settings = cluster.clients()
                .settings(
                        "bootstrap.servers=127.0.0.1:" + SASL_PORT,
                        "security.protocol=SASL_PLAINTEXT",
                        "sasl.mechanism=SCRAM-SHA-256",
                        "sasl.jaas.config=%s required username=\"%s\" password=\"secret\";"
                                .formatted(ScramLoginModule.class.getName(), user));
        try (Admin admin = Admin.create(settings)) {
            return get(admin.describeTopics(List.of(KEPT.topic())).allTopicNames())
                    .get(KEPT.topic())
                    .name();
        }
    }

    private static void alterUsers(UserScramCredentialAlteration... changes) {
        get(cluster.admin().alterUserScramCredentials(List.of(changes)).all());
    }

    private static UserScramCredentialUpsertion user(String name) {
        return new UserScramCredentialUpsertion(
                name, new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, 4096), "secret");
    }

    private static AclBinding right(String user) {
        return new AclBinding(
                new ResourcePattern(ResourceType.TOPIC, KEPT.topic(), PatternType.LITERAL),
                new AccessControlEntry("User:" + user, "*", AclOperation.DESCRIBE, AclPermissionType.ALLOW));
    }
}
