package io.gregor.itest.faults.mistakes;

import io.gregor.itest.cluster.Waits;
import io.gregor.itest.faults.Fault;
import io.gregor.itest.faults.Fault.Effect;
import io.gregor.itest.faults.Fault.Needs;
import io.gregor.itest.faults.Node;
import io.gregor.itest.faults.Part;
import io.gregor.itest.faults.Testbed;
import io.gregor.itest.faults.changes.ScratchTopic;
import io.gregor.itest.faults.changes.Steps;
import io.gregor.itest.faults.changes.Throttle;
import io.gregor.itest.faults.hosts.Health;
import io.gregor.itest.faults.hosts.Victims;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * Immutable. A reassignment has left its throttle behind. The only follower of a partition is away while a producer
 * writes with acks=1. When it is back, the throttle must not keep the partition below min ISR.
 */
public final class ForgottenThrottle implements Part {
    /** A throttled follower gets one of these in each window of 11 seconds, so it would need more than two minutes. */
    private static final int BACKLOG_RECORDS = 14;

    private static final int RECORD_BYTES = 600_000;

    @Override
    public List<Fault> faults() {
        return List.of(new Fault("forgotten-throttle", ForgottenThrottle::begin, Needs.FULL_ISRS_AND_NO_CHANGE));
    }

    private static Effect begin(Testbed testbed, Random random) {
        List<Node> replicas = Victims.all(testbed, random).subList(0, 2);
        Node follower = replicas.get(1);
        ScratchTopic topic = ScratchTopic.ofFault(testbed, "throttled", replicas, Map.of());
        Steps steps = Steps.withinAFault();
        Throttle throttle =
                new Throttle(testbed, steps, Set.of(topic.partition().topic()));
        throttle.set(1_000);
        follower.stop();
        steps.await("the backlog", () -> writeBacklog(testbed, topic.partition().topic()));
        return new Effect(follower + " stops, and returns as a throttled follower", () -> {
            follower.start();
            new Health(testbed).awaitResponses(List.of(follower));
            try {
                topic.write(1);
            } finally {
                throttle.remove();
                topic.delete();
            }
        });
    }

    private static void writeBacklog(Testbed testbed, String topic) {
        Map<String, Object> settings = Map.of("bootstrap.servers", testbed.bootstrap(), "acks", "1");
        try (var producer = new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer())) {
            for (int count = 0; count < BACKLOG_RECORDS; count++) {
                Waits.get(producer.send(new ProducerRecord<>(topic, new byte[RECORD_BYTES])));
            }
        }
    }
}
