package io.gregor.benchmarks.node;

import io.gregor.benchmarks.cluster.Cluster;
import io.gregor.benchmarks.cluster.Connections;
import io.gregor.benchmarks.cluster.Request;
import java.time.Duration;
import java.util.List;

/** The kinds of small requests, and their topic. Immutable. */
enum SmallRequest {
    API_VERSIONS("ApiVersions", 0.35),
    METADATA("Metadata", 0.35),
    PRODUCE("Produce of 100 B", 0.3),
    FETCH("Fetch of 1 KB", 0.35);

    private static final String TOPIC = "small";
    private static final int FETCH_BYTES = 1_024;

    final Goal cpuGoal;
    private final String title;

    SmallRequest(String title, double maxCpuRatio) {
        this.title = title;
        cpuGoal = Goal.atMost(maxCpuRatio);
    }

    /** The partitions, each with enough batches to fill a fetch. */
    static List<Cluster.Partition> topic(Cluster cluster) throws Exception {
        List<Cluster.Partition> partitions = cluster.topic(TOPIC, Load.PARTITIONS);
        try (Connections producers = Connections.producing(partitions, partitions.size(), Request.SMALL_BATCH)) {
            for (int bytes = 0; bytes < FETCH_BYTES; bytes += Request.SMALL_BATCH.sizeInBytes()) {
                producers.run(Duration.ZERO, 0);
            }
        }
        return partitions;
    }

    /** One request for each partition. */
    List<Request> requests(List<Cluster.Partition> partitions) {
        return partitions.stream().map(this::request).toList();
    }

    private Request request(Cluster.Partition partition) {
        return switch (this) {
            case API_VERSIONS -> Request.apiVersions(partition.leader());
            case METADATA -> Request.metadata(partition.leader(), List.of(TOPIC));
            case PRODUCE -> Request.produce(partition, 1, Request.SMALL_BATCH);
            case FETCH -> Request.fetch(List.of(partition), FETCH_BYTES);
        };
    }

    @Override
    public String toString() {
        return title;
    }
}
