package io.gregor.storage.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.metadata.ConfigRecord;
import org.apache.kafka.common.metadata.RemoveTopicRecord;
import org.apache.kafka.common.metadata.TopicRecord;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.image.MetadataDelta;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.image.MetadataProvenance;
import org.apache.kafka.storage.internals.log.UnifiedLog;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogsSubscriberTest {
    @TempDir
    Path home;

    private MetadataImage image = TestLogs.topicOn(1);
    private LogStore store;
    private UnifiedLog log;

    @BeforeEach
    void start() throws Exception {
        store = new TestLogs(home, directory -> {}).open(1, Map.of());
        store.start(image);
        log = TestLogs.create(store);
        publish(retention(111));
    }

    @AfterEach
    void stop() {
        store.close();
    }

    @Test
    void logGetsTheChangedConfigOfItsTopic() {
        publish(new TopicRecord().setName("other").setTopicId(Uuid.randomUuid()), retention(222));

        assertThat(log.config().retentionMs).isEqualTo(222);
    }

    @Test
    void logOfADeletedTopicKeepsItsConfig() {
        publish(deletion());

        assertThat(log.config().retentionMs).isEqualTo(111);
    }

    @Test
    void logOfADeletedTopicDoesNotGetTheConfigOfANewTopicWithItsName() {
        publish(deletion(), new TopicRecord().setName("t").setTopicId(Uuid.randomUuid()), retention(222));

        assertThat(log.config().retentionMs).isEqualTo(111);
    }

    private void publish(ApiMessage... records) {
        MetadataDelta delta = new MetadataDelta.Builder().setImage(image).build();
        List.of(records).forEach(delta::replay);
        image = delta.apply(MetadataProvenance.EMPTY);
        new LogsSubscriber(store, (message, fault) -> {
                    throw new AssertionError(message, fault);
                })
                .follow(delta, image);
    }

    private RemoveTopicRecord deletion() {
        return new RemoveTopicRecord().setTopicId(log.topicId().orElseThrow());
    }

    private static ConfigRecord retention(long ms) {
        return new ConfigRecord()
                .setResourceType(ConfigResource.Type.TOPIC.id())
                .setResourceName("t")
                .setName("retention.ms")
                .setValue(Long.toString(ms));
    }
}
