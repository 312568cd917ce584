package io.gregor.cluster;

import io.gregor.cluster.internal.recovery.LogEnds;
import io.gregor.cluster.internal.recovery.LogEnds.End;
import io.gregor.internal.cluster.Peers;
import io.gregor.internal.metadata.MetadataFeed;
import io.gregor.internal.metadata.ServedMetadata;
import io.gregor.internal.node.Configurations;
import io.gregor.internal.node.EngineThread;
import io.gregor.internal.node.NodeConfig;
import io.gregor.internal.storage.Logs;
import io.gregor.shared.metadata.PublisherInstallation;
import io.gregor.shared.metadata.Recovery;
import io.gregor.shared.payload.JsonPayload;
import io.gregor.shared.peer.Question;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.image.MetadataDelta;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.image.TopicImage;
import org.apache.kafka.image.loader.LoaderManifest;
import org.apache.kafka.image.loader.LoaderManifestType;
import org.apache.kafka.image.publisher.MetadataPublisher;
import org.apache.kafka.metadata.BrokerRegistration;
import org.apache.kafka.metadata.Replicas;
import org.apache.kafka.raft.LeaderAndEpoch;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.ConfigurationPolicy;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells the active controller where this broker's logs end, for as long as their partitions wait for a leader after a recovery. It has no
 * thread at other times. Shared: any thread.
 */
@Component(
        configurationPid = Configurations.BROKER,
        configurationPolicy = ConfigurationPolicy.REQUIRE,
        immediate = true,
        service = {})
public final class RecoveryReports implements MetadataPublisher {
    private static final Logger LOGGER = LoggerFactory.getLogger(RecoveryReports.class);
    private static final Question<LogEnds.Report, byte[]> REPORT =
            new Question<>(LogEnds.OPERATION, JsonPayload::write, answer -> answer, false);
    private static final Duration LIMIT = Duration.ofSeconds(10);
    private static final long REPEAT_MS = 1_000;
    private static final long REMOVAL_MS = 5_000;

    private final ScheduledThreadPoolExecutor thread = new ScheduledThreadPoolExecutor(
            1, work -> EngineThread.daemon("gregor-recovery", work), new ThreadPoolExecutor.DiscardPolicy());
    private final int nodeId;
    private final ServedMetadata metadata;
    private final Logs logs;
    private final Peers peers;
    private final PublisherInstallation installation;
    private volatile OptionalInt controller = OptionalInt.empty();

    /** Called by Declarative Services. */
    @Activate
    public RecoveryReports(
            @Reference NodeConfig config,
            @Reference MetadataFeed feed,
            @Reference(target = "(role=broker)") ServedMetadata metadata,
            @Reference Logs logs,
            @Reference Peers peers) {
        this.nodeId = config.nodeId();
        this.metadata = metadata;
        this.logs = logs;
        this.peers = peers;
        thread.setKeepAliveTime(2 * REPEAT_MS, TimeUnit.MILLISECONDS);
        thread.allowCoreThreadTimeOut(true);
        thread.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
        installation = new PublisherInstallation(feed, this);
        var _ = installation.install();
    }

    @Deactivate
    void stop() {
        thread.shutdown();
        installation.removeAndWait(REMOVAL_MS, late -> LOGGER.debug("the publisher is removed late", late));
    }

    @Override
    public void onControllerChange(LeaderAndEpoch leader) {
        controller = leader.leaderId();
    }

    /** A recovery arrives as a snapshot, and so does the first image after the installation. */
    @Override
    public void onMetadataUpdate(MetadataDelta delta, MetadataImage image, LoaderManifest manifest) {
        if (manifest.type() == LoaderManifestType.SNAPSHOT && Recovery.isBehind(image)) {
            thread.execute(() -> report(image.offset()));
        }
    }

    /** A log still grows until this broker has applied the metadata in which its partition has no leader. */
    private void report(long offset) {
        try {
            MetadataImage applied = metadata.image();
            BrokerRegistration own = applied.cluster().broker(nodeId);
            OptionalInt active = controller;
            if (applied.offset() >= offset && own != null && active.isPresent()) {
                List<End> ends = ends(applied);
                if (ends.isEmpty()) {
                    return;
                }
                REPORT.ask(peers, active.getAsInt(), new LogEnds.Report(own.epoch(), ends), LIMIT)
                        .join();
            }
        } catch (RuntimeException fault) {
            LOGGER.debug("the controller has not taken the ends of the logs, so they are sent again", fault);
        }
        var _ = thread.schedule(() -> report(offset), REPEAT_MS, TimeUnit.MILLISECONDS);
    }

    private List<End> ends(MetadataImage image) {
        List<End> ends = new ArrayList<>();
        for (TopicImage topic : image.topics().topicsById().values()) {
            topic.partitions().forEach((index, partition) -> {
                if (Recovery.waits(partition) && Replicas.contains(partition.replicas, nodeId)) {
                    end(new TopicIdPartition(topic.id(), index, topic.name()), partition.leaderEpoch)
                            .ifPresent(ends::add);
                }
            });
        }
        return ends;
    }

    /** A log in a failed directory may have the last records, so its partition goes on waiting. */
    private Optional<End> end(TopicIdPartition id, int leaderEpoch) {
        String topicId = id.topicId().toString();
        boolean isIncomplete = logs.incomplete().find(id).isPresent();
        return logs.manager()
                .getLog(id.topicPartition())
                .map(log -> new End(
                        topicId,
                        id.partition(),
                        leaderEpoch,
                        log.latestEpoch().orElse(-1),
                        log.logEndOffset(),
                        isIncomplete))
                .or(() -> Optional.of(new End(topicId, id.partition(), leaderEpoch, -1, 0, true))
                        .filter(End::isIncomplete));
    }

    @Override
    public String name() {
        return "recovery reports";
    }

    @Override
    public void close() {
        // The component stops the thread.
    }
}
