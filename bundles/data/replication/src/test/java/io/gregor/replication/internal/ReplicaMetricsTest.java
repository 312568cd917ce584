package io.gregor.replication.internal;

import static org.assertj.core.api.Assertions.assertThat;

import com.yammer.metrics.core.Meter;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.common.message.AlterPartitionResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AlterPartitionRequest;
import org.apache.kafka.common.requests.AlterPartitionResponse;
import org.apache.kafka.server.metrics.KafkaMetricsGroup;
import org.apache.kafka.server.metrics.KafkaYammerMetrics;
import org.junit.jupiter.api.Test;

/** The metrics that stay at 0 in a healthy cluster. */
class ReplicaMetricsTest extends ReplicaManagerFixture {
    @Test
    void countsRefusedAndConfirmedShrinks() {
        broker.produce(ONE, SHARED, TestRecords.records("a"));
        broker.clock.skip(120_000);
        broker.replicas.checkFollowers();

        respondToShrink(Errors.UNKNOWN_SERVER_ERROR);
        assertThat(count("IsrShrinksPerSec")).isZero();
        respondToShrink(Errors.NONE);

        assertThat(count("FailedIsrUpdatesPerSec")).isOne();
        assertThat(count("IsrShrinksPerSec")).isOne();
        assertThat(count("IsrExpandsPerSec")).isZero();
    }

    @Test
    void countsTheReplicasOfAFailedDirectory() {
        int inFirst = (int) Stream.of(ALONE, SHARED, FOLLOWED)
                .filter(one -> broker.log(one).parentDir().endsWith("0"))
                .count();

        broker.failDirectory(0);

        assertThat(Gauges.value("OfflineReplicaCount")).isEqualTo(inFirst).isNotEqualTo(0);
    }

    private void respondToShrink(Errors error) {
        TestBroker.ControllerRequest sent = broker.sent(AlterPartitionRequest.class);
        broker.toController.remove(sent);
        var result = new AlterPartitionResponseData.PartitionData()
                .setErrorCode(error.code())
                .setLeaderId(1)
                .setLeaderEpoch(5)
                .setPartitionEpoch(8)
                .setIsr(List.of(1));
        var topic = new AlterPartitionResponseData.TopicData()
                .setTopicId(SHARED.topicId())
                .setPartitions(List.of(result));
        sent.respond(new AlterPartitionResponse(new AlterPartitionResponseData().setTopics(List.of(topic))));
    }

    private static long count(String name) {
        var key = new KafkaMetricsGroup("kafka.server", "ReplicaManager").metricName(name, Map.of());
        return ((Meter) KafkaYammerMetrics.defaultRegistry().allMetrics().get(key)).count();
    }
}
