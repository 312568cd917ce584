package io.gregor.testsupport.docs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.gregor.api.cluster.ClusterTask;
import io.gregor.testing.FakeCluster;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.ProducerFencedException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class NoteCounterTest {
    private final FakeCluster cluster = new FakeCluster().withTopic("notes");
    private final ExecutorService threads = Executors.newCachedThreadPool();

    @AfterEach
    void stop() {
        threads.shutdownNow();
    }

    @Test
    void nextHolderContinuesAndTheLastOneIsFenced() {
        cluster.append(new ProducerRecord<>("notes", new byte[1]));
        Future<?> first = hold();
        awaitProgress("1 1");

        hold();
        cluster.append(new ProducerRecord<>("notes", new byte[1]));

        awaitProgress("2 2");
        assertThatThrownBy(first::get).hasRootCauseInstanceOf(ProducerFencedException.class);
    }

    private Future<?> hold() {
        NoteCounter counter = new NoteCounter();
        counter.topics = cluster;
        counter.state = cluster;
        counter.metadata = cluster;
        ClusterTask.Lease lease = cluster.lease(counter.name());
        return threads.submit(() -> {
            counter.run(lease);
            return null;
        });
    }

    private void awaitProgress(String expected) {
        await().untilAsserted(
                        () -> assertThat(cluster.read("notes")).isCompletedWithValue(Map.of("progress", expected)));
    }
}
