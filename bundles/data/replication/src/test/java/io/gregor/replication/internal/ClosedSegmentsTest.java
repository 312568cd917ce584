package io.gregor.replication.internal;

import static io.gregor.replication.internal.MetadataRecords.noTopic;
import static io.gregor.replication.internal.MetadataRecords.partition;
import static io.gregor.replication.internal.MetadataRecords.topic;
import static io.gregor.replication.internal.TestBroker.from;
import static io.gregor.replication.internal.TestRecords.records;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gregor.replication.internal.partition.ClosedSegments;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.storage.internals.log.LogManager;
import org.apache.kafka.storage.internals.log.LogSegment;
import org.apache.kafka.storage.internals.log.UnifiedLog;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClosedSegmentsTest {
    private static final TopicIdPartition ALONE = new TopicIdPartition(Uuid.randomUuid(), 0, "alone");

    private TestBroker broker;
    private UnifiedLog log;
    private Path directory;

    @BeforeEach
    void setUp(@TempDir Path home) throws Exception {
        broker = new TestBroker(home, 2, topic(ALONE), partition(ALONE, List.of(1), List.of(1)));
        broker.produce((short) 1, ALONE, records("a"));
        log = broker.log(ALONE);
        directory = Path.of(log.parentDir());
    }

    @AfterEach
    void tearDown() {
        broker.close();
    }

    @Test
    void aFetchFromAClosedActiveSegmentFailsTheDirectory() throws IOException {
        log.activeSegment().log().channel().close();

        assertThat(broker.fetch(from(ALONE, 0)).error).isEqualTo(Errors.KAFKA_STORAGE_ERROR);
        assertThat(broker.hasFailed(directory)).isTrue();
    }

    @Test
    void anAppendToAClosedActiveSegmentFailsTheDirectory() throws IOException {
        log.roll();
        broker.produce((short) 1, ALONE, records("b"));
        log.activeSegment().log().channel().close();

        assertThat(broker.produceError((short) 1, ALONE, records("c"))).isEqualTo(Errors.KAFKA_STORAGE_ERROR);
        assertThat(broker.hasFailed(directory)).isTrue();
    }

    @Test
    void aLogWithoutTrafficIsCheckedToo() throws IOException {
        broker.replicas.checkSegments();
        assertThat(broker.hasFailed(directory)).isFalse();
        log.activeSegment().log().channel().close();

        broker.replicas.checkSegments();

        assertThat(broker.hasFailed(directory)).isTrue();
    }

    @Test
    void aFailedReadOfAnOlderSegmentFailsNoDirectory() throws IOException {
        LogSegment older = log.activeSegment();
        log.roll();
        await().until(() -> log.recoveryPoint() == 1); // a flush that fails would fail the directory
        older.log().channel().close();

        assertThat(broker.fetch(from(ALONE, 0)).error).isNotEqualTo(Errors.NONE);
        assertThat(broker.hasFailed(directory)).isFalse();
    }

    @Test
    void theClosedLogOfADeletedTopicFailsNoDirectory() throws IOException {
        LogManager logs = broker.partition(ALONE).broker().logs().manager();
        broker.apply(noTopic(ALONE));
        log.activeSegment().log().channel().close();

        assertThat(ClosedSegments.report(logs, log)).isFalse();
        assertThat(broker.hasFailed(directory)).isFalse();
    }
}
