package io.gregor.replication.internal.status;

import io.gregor.internal.replication.LagCause;
import io.gregor.internal.replication.LagCause.Kind;
import io.gregor.internal.replication.ReplicaProblem;
import io.gregor.replication.internal.fetcher.FetchStatus;
import io.gregor.shared.metadata.Recovery;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.metadata.BrokerRegistration;
import org.apache.kafka.metadata.PartitionRegistration;

/**
 * Finds why one replica is out of sync. The first source with a cause decides: the metadata, this broker's fetcher if
 * it is the follower, its follower state if it is the leader. Otherwise the cause is inferred, and marked as such.
 * Owned by the thread that asks.
 *
 * @param brokerId the replica's broker
 * @param logs what that broker has reported
 * @param incomplete the brokers whose replicas have lost records; their directories count as offline although no disk has failed
 * @param localId this broker
 */
record CauseRules(PartitionMetadata partition, int brokerId, BrokerLogs logs, Set<Integer> incomplete, int localId) {
    /** A fetch or a throttled read this recent still describes the follower. */
    private static final long RECENT_MS = 5_000;

    private static final String RAISE_THROTTLE =
            "wait, or raise the throttle: kafka-reassign-partitions.sh --execute --additional --throttle BYTES";
    private static final String CHECK_NETWORK =
            "check that both brokers run, and the address, firewall and credentials of the inter-broker listener";
    private static final String CHECK_LOAD =
            "wait; if the lag does not fall, check the load of its disks and network, and num.replica.fetchers";

    /**
     * Returns the cause for a replica that has been out of sync for {@code outMs}.
     *
     * @param endOffset where its log ends, if that is known
     * @param ofLeader the problems that the leader reports about its own replica
     */
    LagCause find(
            LocalReplicas local, long nowMs, long outMs, Optional<Long> endOffset, List<ReplicaProblem> ofLeader) {
        Optional<FetchStatus> fetcher = brokerId == localId ? local.fetcher(partition.name()) : Optional.empty();
        Optional<LocalReplicas.Follower> follower = local.follower(partition.name(), brokerId);
        return fromMetadata()
                .or(() -> endOffset.filter(end -> isDamagedAt(ofLeader, end)).map(this::leaderDamaged))
                .or(() -> fetcher.map(status -> fromFetcher(status, endOffset)))
                .or(() -> follower.flatMap(known -> fromLeader(known, nowMs, outMs)))
                .orElseGet(this::infer);
    }

    private Optional<LagCause> fromMetadata() {
        BrokerRegistration broker = partition.broker(brokerId).orElse(null);
        if (broker == null) {
            return Optional.of(observed(
                    Kind.UNREGISTERED,
                    "the cluster has no broker with this id",
                    "start a broker with node.id=" + brokerId + ", or reassign its replicas to other brokers"));
        }
        if (broker.fenced()) {
            return Optional.of(observed(
                    Kind.FENCED,
                    broker.inControlledShutdown()
                            ? "it was shut down"
                            : "it is down, is still starting, or cannot reach the controller",
                    "start it; if it runs, read its logs/server.log; if it is lost, reassign its replicas"));
        }
        if (broker.inControlledShutdown()) {
            return Optional.of(
                    observed(Kind.STOPPING, "it is in controlled shutdown", "start it again when it has stopped"));
        }
        if (!incomplete.contains(brokerId)
                && !broker.hasOnlineDir(partition.registration().directory(brokerId))) {
            return Optional.of(disk(true));
        }
        if (!partition.registration().hasLeader()) {
            return Optional.of(noLeader());
        }
        if (partition
                .broker(partition.leader())
                .filter(leader -> leader.listeners().equals(broker.listeners()))
                .isPresent()) {
            return Optional.of(observed(
                    Kind.NETWORK,
                    "it has the same advertised.listeners as leader " + partition.leader(),
                    "let each broker advertise a host or port that leads to it alone"));
        }
        boolean mayBeOnFailedDisk = !logs.failedDirectories().isEmpty()
                && logs.stored(partition.name()).isEmpty();
        return mayBeOnFailedDisk ? Optional.of(disk(false)) : Optional.empty();
    }

    private LagCause disk(boolean isObserved) {
        String paths = logs.failedDirectories().isEmpty() ? "" : ": " + String.join(", ", logs.failedDirectories());
        return new LagCause(
                Kind.DISK,
                isObserved,
                (isObserved
                                ? "the replica's log directory is offline"
                                : "it has no such log, and an offline log directory")
                        + paths,
                "its logs/server.log has the I/O error; repair or replace the disk, then restart the broker",
                OptionalInt.empty());
    }

    private LagCause noLeader() {
        PartitionRegistration registration = partition.registration();
        if (Arrays.stream(registration.replicas).allMatch(incomplete::contains)) {
            return observed(
                    Kind.NO_LEADER,
                    "the partition has no replica with all records, and not even an unclean election finds a leader",
                    "stop the broker and put the disk or the files back; or run replica:accept --all there, which says"
                            + " what would be lost");
        }
        if (Recovery.waits(registration)) {
            return observed(
                    Kind.NO_LEADER,
                    "since gregor recover, the partition waits for all its replicas, and then takes the most recent log",
                    "start the brokers that cluster:status names; if all run, the most recent log is incomplete: put its"
                            + " files back, or accept the loss with kafka-leader-election.sh --election-type UNCLEAN");
        }
        Optional<int[]> awaited = Stream.of(registration.isr, registration.elr, registration.lastKnownElr)
                .filter(ids -> ids.length > 0)
                .findFirst();
        if (awaited.filter(ids -> Arrays.stream(ids).allMatch(incomplete::contains))
                .isPresent()) {
            return observed(
                    Kind.NO_LEADER,
                    "the replicas that were in sync have lost records, and the others may lack committed ones",
                    "put the disk or the files back; or start a broker with another replica, and accept the loss of"
                            + " what that lacks: kafka-leader-election.sh --election-type UNCLEAN");
        }
        String candidates = awaited.map(ids -> Arrays.stream(ids)
                        .filter(id -> !incomplete.contains(id))
                        .sorted()
                        .mapToObj(Integer::toString)
                        .collect(Collectors.joining(" or ", "broker ", "")))
                .orElse("the last leader");
        return observed(
                Kind.NO_LEADER,
                "it may lack committed records, so the controller waits for " + candidates,
                "bring that broker back; or accept the loss: kafka-leader-election.sh --election-type UNCLEAN");
    }

    private static boolean isDamagedAt(List<ReplicaProblem> problems, long offset) {
        return problems.stream()
                .anyMatch(problem -> problem.kind() == ReplicaProblem.Kind.DAMAGED
                        && problem.offset().equals(OptionalLong.of(offset)));
    }

    private LagCause leaderDamaged(long offset) {
        return observed(
                Kind.LEADER_DAMAGED,
                "the log of leader " + partition.leader() + " is damaged at offset " + offset
                        + ", so it cannot copy further",
                "replica:show " + partition.name() + " says why the leader has not healed its log");
    }

    private LagCause fromFetcher(FetchStatus status, Optional<Long> endOffset) {
        String leader = "leader " + partition.leader();
        return switch (status.condition()) {
            case UNREACHABLE ->
                observed(Kind.NETWORK, "it cannot reach " + leader + ": " + status.reason(), CHECK_NETWORK);
            case RETRYING ->
                observed(
                        Kind.ERROR,
                        "it retries a failed fetch from " + leader + ": " + status.reason(),
                        "if this lasts, read logs/server.log of both brokers");
            case CORRUPT ->
                new LagCause(
                        Kind.LEADER_DAMAGED,
                        false,
                        "it gets a damaged batch from " + leader
                                + endOffset.map(end -> " at offset " + end).orElse("") + ": " + status.reason(),
                        "if this lasts, the leader's log is damaged; if the leader is Kafka's, elect another one",
                        OptionalInt.empty());
            case FAILED ->
                observed(
                        Kind.ERROR,
                        "it has stopped fetching: " + status.reason(),
                        "read its logs/server.log; it fetches again after a leader election or a restart");
            case THROTTLED ->
                observed(
                        Kind.THROTTLED,
                        "it has used up its follower.replication.throttled.rate"
                                + value(partition.followerThrottle(brokerId)),
                        RAISE_THROTTLE);
            case FETCHING -> configuredThrottle().orElseGet(CauseRules::behind);
        };
    }

    private Optional<LagCause> fromLeader(LocalReplicas.Follower follower, long nowMs, long outMs) {
        if (isRecent(follower.lastThrottledMs(), nowMs)) {
            return Optional.of(observed(
                    Kind.THROTTLED,
                    "leader " + localId + " has used up its leader.replication.throttled.rate"
                            + value(partition.leaderThrottle()),
                    RAISE_THROTTLE));
        }
        if (isRecent(follower.lastFetchMs(), nowMs)) {
            return Optional.of(configuredThrottle().orElseGet(CauseRules::behind));
        }
        // A new follower has not fetched yet, and one that throttles itself leaves the partition out of its fetches.
        if (outMs < RECENT_MS
                || logs.isUnreachable()
                || partition.followerThrottle(brokerId).isPresent()) {
            return Optional.empty();
        }
        return Optional.of(new LagCause(
                Kind.STALLED,
                true,
                "it runs, but leader " + localId + " has no recent valid fetch from it",
                "check that it can reach the leader's inter-broker listener, and read its logs/server.log",
                other(brokerId)));
    }

    private static boolean isRecent(long timeMs, long nowMs) {
        return timeMs > 0 && nowMs - timeMs < RECENT_MS;
    }

    private LagCause infer() {
        if (logs.isUnreachable()) {
            return new LagCause(
                    Kind.NETWORK,
                    false,
                    "it is not fenced, but does not respond to broker " + localId,
                    CHECK_NETWORK,
                    other(brokerId));
        }
        return configuredThrottle()
                .orElseGet(() -> new LagCause(
                        Kind.BEHIND,
                        false,
                        "it runs and has no throttle; broker " + localId + " does not see whether it fetches",
                        CHECK_LOAD,
                        other(brokerId)));
    }

    private Optional<LagCause> configuredThrottle() {
        return partition.lowestThrottle(brokerId).map(rate -> {
            boolean followerKnows =
                    brokerId != localId && partition.followerThrottle(brokerId).equals(Optional.of(rate));
            int witness = followerKnows || partition.leaderThrottle().isEmpty() ? brokerId : partition.leader();
            return new LagCause(
                    Kind.THROTTLED,
                    false,
                    "a throttle of " + rate + " bytes per second is set",
                    RAISE_THROTTLE,
                    other(witness));
        });
    }

    private static LagCause behind() {
        return observed(Kind.BEHIND, "it fetches without a throttle, and has not joined the ISR yet", CHECK_LOAD);
    }

    private static LagCause observed(Kind kind, String evidence, String remedy) {
        return new LagCause(kind, true, evidence, remedy, OptionalInt.empty());
    }

    private OptionalInt other(int id) {
        return id == localId ? OptionalInt.empty() : OptionalInt.of(id);
    }

    private static String value(Optional<Long> rate) {
        return rate.map(known -> "=" + known).orElse("");
    }
}
