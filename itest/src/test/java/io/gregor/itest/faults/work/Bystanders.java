package io.gregor.itest.faults.work;

import io.gregor.itest.faults.Node;
import io.gregor.itest.faults.Schedule;
import io.gregor.itest.faults.Timeline;
import io.gregor.testkit.history.Findings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractResponse;

/**
 * Owned by the thread of the faults. Producers on raw connections to one broker: a few write to a partition that will
 * hang, and the others measure their pauses on a healthy one.
 */
public final class Bystanders implements AutoCloseable {
    /** Fewer than the handler threads, and as many as the network threads by default. */
    private static final int HUNG = 3;

    /** Enough for each network thread to get some. */
    private static final int HEALTHY = 12;

    /** Gregor serves a connection in another way once its requests have been quick. */
    private static final int WARM_UP_ROUNDS = 100;

    private static final long WARM_UP_LIMIT_MS = 10_000;
    private static final long HANG_MS = 8_000;

    private final TopicPartition hung;
    private final TopicPartition healthy;
    private final Timeline timeline;
    private final List<Wire> ofHung;
    private final List<Wire> ofHealthy;
    private final List<CompletableFuture<AbstractResponse>> hungWrites = new ArrayList<>();
    private final Pauses pauses = new Pauses();

    /** Connects, and measures the usual pauses. */
    public Bystanders(Node node, TopicPartition hung, TopicPartition healthy, Timeline timeline) {
        this.hung = hung;
        this.healthy = healthy;
        this.timeline = timeline;
        Findings findings = new Findings(timeline::finding);
        List<Wire> wires = Stream.generate(() -> new Wire(node.address(), Node.CLIENT_PORT, findings))
                .limit(HUNG + HEALTHY)
                .toList();
        ofHung = wires.subList(0, HUNG);
        ofHealthy = wires.subList(HUNG, wires.size());
        long endMs = Work.nowMs() + WARM_UP_LIMIT_MS;
        for (int round = 0; round < WARM_UP_ROUNDS && Work.nowMs() < endMs; round++) {
            pauses.before(write(ofHealthy, healthy, Patience.LIMIT.toMillis()));
            ofHung.forEach(wire -> write(List.of(wire), hung, Patience.LIMIT.toMillis()));
        }
    }

    /** Sends the writes that hang, and watches the others for some seconds. Returns their pauses. */
    public String watch() {
        ofHung.forEach(wire -> hungWrites.add(wire.send(Requests.produce(hung, 0))));
        long endMs = Work.nowMs() + HANG_MS;
        while (Work.nowMs() < endMs && !pauses.isTooLong()) {
            Schedule.pass(Duration.ofMillis(100));
            pauses.during(write(ofHealthy, healthy, pauses.limitMs()));
        }
        if (pauses.isTooLong()) {
            timeline.finding(
                    "bystanders-stalled",
                    "%d of %d clients of partition=%s wait while %d writes to partition=%s hang: %s"
                            .formatted(
                                    ofHealthy.stream()
                                            .filter(wire -> wire.inFlight() > 0)
                                            .count(),
                                    HEALTHY,
                                    healthy,
                                    HUNG,
                                    hung,
                                    pauses));
        }
        return pauses.toString();
    }

    /** Throws unless each write that has hung gets a response. */
    public void awaitHungWrites() {
        hungWrites.forEach(response -> Work.await(response, Patience.LIMIT.toMillis()));
    }

    /** Returns the time until each connection has had a record accepted, or more than the limit. */
    private static long write(List<Wire> wires, TopicPartition partition, long limitMs) {
        long beginMs = Work.nowMs();
        Map<Wire, CompletableFuture<AbstractResponse>> waiting = new HashMap<>();
        wires.forEach(wire -> waiting.put(wire, wire.send(Requests.produce(partition, 0))));
        while (!waiting.isEmpty() && Work.nowMs() - beginMs <= limitMs) {
            Schedule.pass(Duration.ofMillis(1));
            waiting.values().removeIf(response -> response.isDone() && isAccepted(response.join()));
            waiting.replaceAll((wire, response) -> response.isDone() && !isAccepted(response.join())
                    ? wire.send(Requests.produce(partition, 0))
                    : response);
        }
        return Work.nowMs() - beginMs;
    }

    private static boolean isAccepted(AbstractResponse response) {
        return response.errorCounts().keySet().equals(Set.of(Errors.NONE));
    }

    @Override
    public void close() {
        ofHung.forEach(Wire::close);
        ofHealthy.forEach(Wire::close);
    }
}
