package io.gregor.prometheus;

import io.gregor.internal.node.EngineThread;
import io.gregor.internal.node.HeapShare;
import io.gregor.internal.node.HeapShares;
import io.gregor.internal.replication.Replicas;
import io.gregor.prometheus.internal.Lag;
import io.gregor.prometheus.internal.LagReader;
import java.time.Duration;
import java.util.Set;
import java.util.function.BiFunction;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.coordinator.group.GroupCoordinator;
import org.apache.kafka.server.util.PartitionMetadataClient;
import org.apache.kafka.storage.internals.log.UnifiedLog;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The lag of this broker's groups; a service while its group coordinator runs. Shared: any thread. */
@Component(service = CoordinatedGroups.class)
public final class CoordinatedGroups {
    private static final Logger LOGGER = LoggerFactory.getLogger(CoordinatedGroups.class);

    /** Well below Prometheus's default {@code scrape_timeout} of 10 seconds. */
    private static final Duration LIMIT = Duration.ofSeconds(2);

    private static final Duration STATUS_LIMIT = Duration.ofSeconds(1);

    private final GroupCoordinator coordinator;
    private final PartitionMetadataClient leaders;
    private final Replicas replicas;
    private final HeapShares shares;

    /** Reads nothing yet. */
    @Activate
    public CoordinatedGroups(
            @Reference GroupCoordinator coordinator,
            @Reference PartitionMetadataClient leaders,
            @Reference Replicas replicas,
            @Reference HeapShares shares) {
        this.coordinator = coordinator;
        this.leaders = leaders;
        this.replicas = replicas;
        this.shares = shares;
    }

    /** Empty while the coordinator or its client stops. */
    Lag lag() {
        return read(LIMIT, LagReader::read);
    }

    /** The same for the topics that members are reading, and for these further groups. */
    Lag lagOfMembers(Set<String> visitors) {
        return read(STATUS_LIMIT, (reader, maxBytes) -> reader.readOfMembers(maxBytes, visitors));
    }

    int leader(TopicPartition partition) {
        return replicas.leader(partition).leaderId();
    }

    private Lag read(Duration limit, BiFunction<LagReader, Long, Lag> how) {
        try {
            LagReader reader = new LagReader(coordinator, leaders, this::highWatermark, limit);
            return EngineThread.call(() -> how.apply(reader, shares.maxBytes(HeapShare.LAG_METRICS)));
        } catch (RuntimeException fault) {
            LOGGER.debug("consumer lag could not be read", fault);
            return Lag.NONE;
        }
    }

    private @Nullable Long highWatermark(TopicPartition partition) {
        return replicas.isLeader(partition)
                ? replicas.log(partition).map(UnifiedLog::highWatermark).orElse(null)
                : null;
    }
}
