package io.gregor.itest.plugins;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gregor.itest.GregorProcess;
import io.gregor.itest.plugins.plain.OwnAssignor;
import io.gregor.testkit.Folders;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AssignorsIT {
    private static final ConfigResource GROUP = new ConfigResource(ConfigResource.Type.GROUP, "g");

    @Test
    void aPluginsAssignorServesAndStaysWhenItsJarIsGone(@TempDir Path home) throws Exception {
        Path jar = PluginJar.plain()
                .classes(OwnAssignor.class)
                .writeTo(Folders.deploy(home).resolve("assignor.jar"));
        try (GregorProcess node = GregorProcess.start(
                        home,
                        "group.consumer.assignors=" + OwnAssignor.class.getName(),
                        "group.share.assignors=" + OwnAssignor.class.getName());
                Admin admin = ExtensionJars.admin(node)) {
            assertThat(ExtensionJars.created(node, "t")).isEqualTo("none");
            assertThat(assignorOfAConsumer(node, admin)).isEqualTo("own");
            assertSettingsChange(admin, "6000");

            Files.delete(jar);
            await().atMost(Duration.ofSeconds(30))
                    .until(() -> !node.shell("plugin:list").output().contains("assignor"));

            assertSettingsChange(admin, "7000");
        }
    }

    private static String assignorOfAConsumer(GregorProcess node, Admin admin) throws Exception {
        Map<String, Object> settings =
                Map.of("bootstrap.servers", "127.0.0.1:" + node.port(), "group.id", "g", "group.protocol", "consumer");
        try (var consumer = new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            consumer.subscribe(List.of("t"));
            await().atMost(Duration.ofMinutes(1)).pollInSameThread().until(() -> {
                consumer.poll(Duration.ofMillis(100));
                return consumer.assignment().contains(new TopicPartition("t", 0));
            });
            return admin.describeConsumerGroups(List.of("g"))
                    .all()
                    .get()
                    .get("g")
                    .partitionAssignor();
        }
    }

    /** Kafka's class for the group settings instantiates the assignors, also to check or to describe a value. */
    private static void assertSettingsChange(Admin admin, String ms) throws Exception {
        set(admin, new ConfigResource(ConfigResource.Type.BROKER, "1"), "group.consumer.assignment.interval.ms", ms);
        set(admin, GROUP, "consumer.heartbeat.interval.ms", ms);
        assertThat(admin.describeConfigs(List.of(GROUP)).all().get().get(GROUP).get("consumer.heartbeat.interval.ms"))
                .extracting(ConfigEntry::value)
                .isEqualTo(ms);
    }

    private static void set(Admin admin, ConfigResource resource, String key, String value)
            throws ExecutionException, InterruptedException {
        AlterConfigOp change = new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET);
        admin.incrementalAlterConfigs(Map.of(resource, List.of(change))).all().get();
    }
}
