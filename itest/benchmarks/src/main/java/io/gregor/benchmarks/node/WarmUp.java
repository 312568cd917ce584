package io.gregor.benchmarks.node;

import io.gregor.benchmarks.cluster.Cluster;
import io.gregor.benchmarks.cluster.Connections;
import io.gregor.benchmarks.cluster.Options;
import io.gregor.benchmarks.cluster.Request;
import io.gregor.benchmarks.cluster.Steps;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Repeats small requests until the nodes have compiled their path. It counts requests, because a fixed time would leave
 * the slower target colder. Owned by the main thread.
 */
final class WarmUp {
    private static final int REQUESTS = 150_000;
    private static final int REQUESTS_AT_A_TIME = 10_000;
    private static final Duration LONGEST_TIME = Duration.ofSeconds(10);

    private final Options options;
    private final Set<Done> done = new HashSet<>();

    private record Done(List<Long> pids, SmallRequest kind) {}

    WarmUp(Options options) {
        this.options = options;
    }

    /** The part of a count that {@code --warmup-percent} asks for, rounded up. */
    static long scaled(Options options, long count) {
        return (count * options.number("--warmup-percent") + 99) / 100;
    }

    /**
     * Sends the kinds of requests that this cluster has not had yet. They take turns, so that none throws away the code
     * that was compiled for another.
     */
    void with(Cluster cluster, List<SmallRequest> kinds) throws Exception {
        List<Cluster.Partition> partitions = SmallRequest.topic(cluster);
        List<Long> pids = cluster.pids();
        List<SmallRequest> cold = kinds.stream()
                .filter(kind -> !done.contains(new Done(pids, kind)))
                .toList();
        long count = scaled(options, REQUESTS);
        for (long sent = 0; sent < count && !cold.isEmpty(); sent += REQUESTS_AT_A_TIME) {
            Steps.progress(cluster.target() + ": warm-up with " + cold + ", " + sent + "/" + count + " requests each");
            for (SmallRequest kind : cold) {
                long some = Math.min(REQUESTS_AT_A_TIME, count - sent);
                send(kind.requests(partitions), 1, some / 50);
                send(kind.requests(partitions), 16, some / 2);
                send(kind.requests(partitions), 64, some - some / 2 - some / 50);
            }
        }
        cold.forEach(kind -> done.add(new Done(pids, kind)));
    }

    private static void send(List<Request> requests, int connections, long count) throws IOException {
        try (Connections open = new Connections(requests, connections)) {
            open.run(LONGEST_TIME, count);
        }
    }
}
