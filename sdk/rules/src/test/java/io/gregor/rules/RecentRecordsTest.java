package io.gregor.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.testing.FakeCluster;
import io.gregor.testing.FakeCommandCall;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;

class RecentRecordsTest {
    private final FakeCluster cluster = new FakeCluster().withTopic("t", 3, Map.of());

    @Test
    void partitionsWithRecordsShareTheSampleAndGiveTheirNewest() throws InterruptedException {
        IntStream.range(0, 1_600).forEach(i -> append(i % 2, 1));

        RecentRecords recent = read();

        assertThat(recent.caveat()).isEmpty();
        assertThat(recent.all())
                .hasSize(1_000)
                .extracting(ConsumerRecord::offset)
                .allMatch(offset -> offset >= 300);
    }

    @Test
    void largeRecordsEndTheSampleEarly() throws InterruptedException {
        IntStream.range(0, 20).forEach(i -> append(0, 1 << 20));

        assertThat(read().all()).hasSize(16);
    }

    private void append(int partition, int bytes) {
        cluster.append(new ProducerRecord<>("t", partition, null, new byte[bytes]));
    }

    private RecentRecords read() throws InterruptedException {
        return RecentRecords.of(FakeCommandCall.of(), cluster.topic("t").orElseThrow(), cluster);
    }
}
