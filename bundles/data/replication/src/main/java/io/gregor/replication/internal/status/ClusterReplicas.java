package io.gregor.replication.internal.status;

import io.gregor.internal.metadata.BrokerClients;
import io.gregor.internal.node.EngineThread;
import io.gregor.internal.node.NodeConfig;
import io.gregor.internal.replication.PartitionStatus;
import io.gregor.internal.replication.Reassignment;
import io.gregor.internal.replication.ReplicaProblem;
import io.gregor.internal.replication.ReplicaStatus;
import io.gregor.internal.replication.ReplicationView;
import io.gregor.internal.replication.ReplicationView.Report;
import io.gregor.replication.internal.fetcher.ReplicaFetcherManager;
import io.gregor.replication.internal.partition.Partitions;
import io.gregor.replication.internal.status.OutOfSyncTimes.Since;
import io.gregor.replication.internal.status.ReplicaProblems.Found;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.image.MetadataDelta;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.metadata.BrokerRegistration;
import org.apache.kafka.server.config.ServerLogConfigs;

/**
 * Joins the metadata, this broker's own replicas and the reports of other brokers into a {@link ReplicationView}.
 * Between calls, it only notes the time of ISR changes. Shared: any thread; the metadata loader calls {@link #apply}.
 */
public final class ClusterReplicas implements ReplicationView {
    private final int localId;
    private final int staticMinIsr;
    private final LocalReplicas local;
    private final LogSurvey survey;
    private final ReplicaProblems problems;
    private final Time time;
    private final OutOfSyncTimes outOfSync = new OutOfSyncTimes();
    private final SizeHistory history = new SizeHistory();

    private volatile MetadataImage image = MetadataImage.EMPTY;

    /** Has no partitions until {@link #apply}. */
    public ClusterReplicas(
            NodeConfig node,
            BrokerClients clients,
            Partitions partitions,
            ReplicaFetcherManager fetchers,
            ReplicaProblems problems) {
        this(
                node.nodeId(),
                node.values().getInt(ServerLogConfigs.MIN_IN_SYNC_REPLICAS_CONFIG),
                new HostedReplicas(partitions, fetchers),
                new LogSurvey(
                        () -> clients.openQuiet("replica-status"),
                        () -> clients.listener().value(),
                        Time.SYSTEM),
                problems);
    }

    ClusterReplicas(int localId, int staticMinIsr, LocalReplicas local, LogSurvey survey, ReplicaProblems problems) {
        this.localId = localId;
        this.staticMinIsr = staticMinIsr;
        this.local = local;
        this.survey = survey;
        this.problems = problems;
        this.time = survey.time();
    }

    /** Applies the first image or a change. */
    public void apply(MetadataDelta delta, MetadataImage next) {
        if (delta.topicsDelta() != null) {
            outOfSync.apply(delta.topicsDelta(), new Since(time.milliseconds(), image.isEmpty()));
        }
        image = next;
    }

    @Override
    public Report<PartitionStatus> partitions() {
        List<PartitionMetadata> all = PartitionMetadata.all(image).toList();
        return report(all, all.stream().filter(one -> !one.isFullyInSync()).toList());
    }

    @Override
    public Report<PartitionStatus> partition(TopicPartition partition) {
        List<PartitionMetadata> found = PartitionMetadata.all(image)
                .filter(one -> one.name().equals(partition))
                .toList();
        return report(found, found);
    }

    @Override
    public Report<Reassignment> reassignments() {
        List<PartitionMetadata> moving = moving();
        if (moving.isEmpty()) {
            return new Report<>(List.of(), Map.of());
        }
        Supplier<Found> asked = askProblems(moving);
        long askedMs = time.milliseconds();
        Map<Integer, BrokerLogs> reports = ask(moving);
        Found found = asked.get();
        LogSizes sizes = LogSizes.of(askedMs, moving, reports);
        return history.add(sizes, latestStartMs(moving))
                .map(earlier -> progress(moving, reports, found, new ProgressEstimate(earlier, sizes)))
                .orElseGet(() -> measureAgain(sizes, found));
    }

    private Report<Reassignment> measureAgain(LogSizes earlier, Found found) {
        time.sleep(SizeHistory.MIN_INTERVAL_MS);
        List<PartitionMetadata> moving = moving();
        long askedMs = time.milliseconds();
        Map<Integer, BrokerLogs> reports = ask(moving);
        return progress(moving, reports, found, new ProgressEstimate(earlier, LogSizes.of(askedMs, moving, reports)));
    }

    private List<PartitionMetadata> moving() {
        return PartitionMetadata.all(image)
                .filter(one -> PartitionStatus.isReassigning(one.registration()))
                .toList();
    }

    /** Sizes from before this time may be those of a cancelled reassignment to the same broker. */
    private long latestStartMs(List<PartitionMetadata> moving) {
        return moving.stream()
                .flatMap(one -> Arrays.stream(one.registration().addingReplicas).mapToObj(one::replica))
                .flatMap(replica -> outOfSync.find(replica).stream())
                .mapToLong(Since::timeMs)
                .max()
                .orElse(0);
    }

    private Map<Integer, BrokerLogs> ask(List<PartitionMetadata> partitions) {
        return EngineThread.call(() -> survey.ask(partitions));
    }

    private Supplier<Found> askProblems(List<PartitionMetadata> partitions) {
        Set<Integer> running = new HashSet<>();
        for (PartitionMetadata partition : partitions) {
            for (int id : partition.registration().replicas) {
                partition.broker(id).filter(broker -> !broker.fenced()).ifPresent(broker -> running.add(id));
            }
        }
        return problems.ask(running);
    }

    private Report<Reassignment> progress(
            List<PartitionMetadata> moving, Map<Integer, BrokerLogs> reports, Found found, ProgressEstimate estimate) {
        return new Report<>(
                moving.stream()
                        .map(one -> estimate.of(one, replicas(one, reports, found)))
                        .toList(),
                unanswered(reports, found));
    }

    private Report<PartitionStatus> report(List<PartitionMetadata> partitions, List<PartitionMetadata> measured) {
        Supplier<Found> asked = askProblems(partitions);
        Map<Integer, BrokerLogs> reports = ask(measured);
        Found found = asked.get();
        List<PartitionStatus> rows = partitions.stream()
                .map(one -> new PartitionStatus(
                        one.name(), one.registration(), one.minIsr(staticMinIsr), replicas(one, reports, found)))
                .toList();
        return new Report<>(rows, unanswered(reports, found));
    }

    private List<ReplicaStatus> replicas(PartitionMetadata partition, Map<Integer, BrokerLogs> reports, Found found) {
        BrokerLogs notAsked = new BrokerLogs();
        BrokerLogs leader = reports.getOrDefault(partition.leader(), notAsked);
        return Arrays.stream(partition.registration().replicas)
                .mapToObj(id -> replica(partition, id, reports.getOrDefault(id, notAsked), leader, found))
                .toList();
    }

    private ReplicaStatus replica(
            PartitionMetadata partition, int id, BrokerLogs logs, BrokerLogs leader, Found found) {
        TopicPartition name = partition.name();
        Optional<Long> end = logs.endOffset(name)
                .or(() -> local.follower(name, id).map(LocalReplicas.Follower::endOffset))
                .filter(offset -> offset >= 0);
        Optional<Long> lag = leader.endOffset(name).flatMap(leaderEnd -> end.map(own -> Math.max(0, leaderEnd - own)));
        List<ReplicaProblem> problems = List.copyOf(found.of(partition.replica(id)));
        return new ReplicaStatus(
                id,
                partition.broker(id).flatMap(BrokerRegistration::rack),
                logs.stored(name).map(BrokerLogs.Stored::directory),
                unboxed(logs.stored(name).map(BrokerLogs.Stored::bytes)),
                unboxed(end),
                unboxed(lag),
                PartitionMetadata.isInSync(partition.registration(), id)
                        ? Optional.empty()
                        : Optional.of(explain(
                                new CauseRules(partition, id, logs, incomplete(partition, found), localId),
                                end,
                                found)),
                problems);
    }

    private static Set<Integer> incomplete(PartitionMetadata partition, Found found) {
        return Arrays.stream(partition.registration().replicas)
                .filter(id -> found.of(partition.replica(id)).stream()
                        .anyMatch(one -> one.kind() == ReplicaProblem.Kind.INCOMPLETE))
                .boxed()
                .collect(Collectors.toSet());
    }

    private ReplicaStatus.OutOfSync explain(CauseRules rules, Optional<Long> end, Found found) {
        PartitionMetadata partition = rules.partition();
        long nowMs = time.milliseconds();
        // The time is missing if the replica has joined the ISR during this call.
        Since since = outOfSync.find(partition.replica(rules.brokerId())).orElse(new Since(nowMs, true));
        long outMs = Math.max(0, nowMs - since.timeMs());
        return new ReplicaStatus.OutOfSync(
                outMs,
                since.isEarlier(),
                rules.find(local, nowMs, outMs, end, found.of(partition.replica(partition.leader()))));
    }

    private static Map<Integer, String> unanswered(Map<Integer, BrokerLogs> reports, Found found) {
        Map<Integer, String> reasons = new HashMap<>(found.unanswered());
        reports.forEach((id, logs) -> logs.problem().ifPresent(reason -> reasons.put(id, reason)));
        return Map.copyOf(reasons);
    }

    private static OptionalLong unboxed(Optional<Long> value) {
        return value.map(OptionalLong::of).orElse(OptionalLong.empty());
    }
}
