package io.gregor.replication.internal;

import static io.gregor.replication.internal.MetadataRecords.partition;
import static io.gregor.replication.internal.MetadataRecords.topic;

import java.nio.file.Path;
import java.util.List;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/**
 * Starts a broker for each test. It leads ALONE without followers, leads SHARED with one follower, and follows
 * FOLLOWED. Owned by the test's thread.
 */
abstract class ReplicaManagerFixture {
    static final short ALL = -1;
    static final short ONE = 1;
    static final TopicIdPartition ALONE = new TopicIdPartition(Uuid.randomUuid(), 0, "alone");
    static final TopicIdPartition SHARED = new TopicIdPartition(Uuid.randomUuid(), 0, "shared");
    static final TopicIdPartition FOLLOWED = new TopicIdPartition(Uuid.randomUuid(), 0, "followed");

    @TempDir
    Path home;

    TestBroker broker;

    @BeforeEach
    void start() throws Exception {
        broker = new TestBroker(
                home,
                2,
                topic(ALONE),
                partition(ALONE, List.of(1), List.of(1)),
                topic(SHARED),
                partition(SHARED, List.of(1, 2), List.of(1, 2)),
                topic(FOLLOWED),
                partition(FOLLOWED, List.of(2, 1), List.of(2, 1)));
    }

    @AfterEach
    void stop() {
        broker.close();
    }
}
