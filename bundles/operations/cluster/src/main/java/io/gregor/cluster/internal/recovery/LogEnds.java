package io.gregor.cluster.internal.recovery;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import org.apache.kafka.metadata.BrokerRegistration;
import org.apache.kafka.metadata.PartitionRegistration;

/**
 * Chooses the first leader of a partition after a recovery. The recovered metadata may lack the last elections, so only the logs tell
 * which replica has all acknowledged records: the log with the highest epoch, and then with the highest offset. Owned by the controller
 * thread.
 */
public final class LogEnds {
    /** The call with which a broker sends its {@link Report} to the active controller. */
    public static final String OPERATION = "recovery.log-ends";

    private static final Comparator<End> LATER = Comparator.comparingInt(End::lastEpoch)
            .thenComparingLong(End::endOffset)
            .thenComparing(end -> !end.isIncomplete());

    private final Map<Integer, Known> brokers = new HashMap<>();

    /**
     * Where the log of one replica ends. The names of the components are the protocol between nodes. Immutable.
     *
     * @param leaderEpoch that of the partition in the broker's metadata, which shows that the broker has stopped appending
     * @param isIncomplete whether the replica has lost records, and so must not lead
     */
    public record End(
            String topicId, int partition, int leaderEpoch, int lastEpoch, long endOffset, boolean isIncomplete) {
        private String key() {
            return topicId + "-" + partition;
        }
    }

    /** All replicas of one broker that wait for their first leader. Immutable. */
    public record Report(long brokerEpoch, List<End> ends) {}

    private record Known(long brokerEpoch, Map<String, End> ends) {}

    /** Replaces what this broker has reported earlier. */
    public void add(int broker, Report report) {
        brokers.put(
                broker,
                new Known(
                        report.brokerEpoch(),
                        report.ends().stream().collect(Collectors.toMap(End::key, end -> end, (first, _) -> first))));
    }

    /**
     * Returns the replica that must lead; empty while a replica is silent, or while the broker with the best log is fenced. If the best log is
     * incomplete, another leader would cut what is left of that log, so the operator decides. Nobody waits
     * for a broker that an operator has unregistered.
     */
    public Optional<Integer> leader(
            End of, PartitionRegistration partition, IntFunction<Optional<BrokerRegistration>> registrations) {
        BrokerRegistration leader = null;
        End best = null;
        for (int replica : partition.replicas) {
            BrokerRegistration broker = registrations.apply(replica).orElse(null);
            if (broker == null) {
                continue;
            }
            Known known = brokers.get(replica);
            End end = known == null || known.brokerEpoch() != broker.epoch()
                    ? null
                    : known.ends().get(of.key());
            if (end == null || end.leaderEpoch() != partition.leaderEpoch) {
                return Optional.empty();
            }
            if (best == null || LATER.compare(end, best) > 0) {
                best = end;
                leader = end.isIncomplete() ? null : broker;
            }
        }
        return Optional.ofNullable(leader)
                .filter(broker -> !broker.fenced() && !broker.inControlledShutdown())
                .map(BrokerRegistration::id);
    }
}
