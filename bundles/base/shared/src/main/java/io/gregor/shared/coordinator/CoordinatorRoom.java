package io.gregor.shared.coordinator;

import io.gregor.engine.coordinator.CoordinatorKind;
import io.gregor.engine.coordinator.CoordinatorLedger;
import io.gregor.internal.node.HeapShare;
import io.gregor.internal.node.HeapShares;
import io.gregor.shared.room.FullShareWarning;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.ToIntFunction;
import org.apache.kafka.common.MetricName;
import org.apache.kafka.common.metrics.Gauge;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.server.authorizer.AuthorizableRequestContext;

/**
 * Decides whether a coordinator takes a new name, which is a group id or a transactional id. Shared: any thread.
 *
 * <p>The last fifth of the bound is a reserve, of which each client gets a tenth. So the application that has used up
 * the rest is refused first, and is the one in the log. A name that the coordinator has is never refused. Nor is one
 * of a partition that is not active here, for which the client needs the coordinator's own error.
 */
public final class CoordinatorRoom implements AutoCloseable {
    private static final int RESERVE_DIVISOR = 5;
    private static final int CLIENTS_OF_RESERVE = 10;
    private static final int MAX_CLIENTS = 10_000;
    private static final long LARGE_GROUP_BYTES = 1 << 20;

    private final CoordinatorLedger ledger;
    private final Kind kind;
    private final HeapShares shares;
    private final ToIntFunction<String> partitionFor;
    private final FullShareWarning warning;
    private final String effect;
    private final List<Runnable> gaugeRemovals = new ArrayList<>();

    /** The new names that each client has asked for since the reserve was reached. */
    private final Map<Client, Long> fromReserve = new ConcurrentHashMap<>();

    private record Client(String principal, InetAddress address) {}

    /** A coordinator's bound, and the words for those who meet it. */
    private record Kind(HeapShare share, String noun, String wayOut) {
        static Kind of(CoordinatorKind kind) {
            return switch (kind) {
                case GROUPS ->
                    new Kind(
                            HeapShare.GROUPS,
                            "group",
                            "let the application reuse its group id, and delete unused groups with"
                                    + " kafka-consumer-groups.sh --delete or wait for offsets.retention.minutes");
                case TRANSACTIONS ->
                    new Kind(
                            HeapShare.TRANSACTIONAL_IDS,
                            "transactional id",
                            "let the application reuse its transactional.id; unused ones go after"
                                    + " transactional.id.expiration.ms");
            };
        }
    }

    /** @param partitionFor gives the coordinator's partition for a name */
    public CoordinatorRoom(CoordinatorLedger ledger, HeapShares shares, ToIntFunction<String> partitionFor, Time time) {
        this.ledger = ledger;
        this.kind = Kind.of(ledger.kind());
        this.shares = shares;
        this.partitionFor = partitionFor;
        this.warning = new FullShareWarning(kind.share, shares, kind.wayOut, time);
        this.effect = "a new " + kind.noun + " is refused";
    }

    /** Shows the estimate and the bound in a group of metrics until {@link #close}. Owner's thread. */
    public void measure(Metrics metrics, String group) {
        gauge(metrics, metrics.metricName("state-bytes", group, "The estimated heap of the state."), ledger::bytes);
        gauge(metrics, metrics.metricName("state-max-bytes", group, "The bound of state-bytes."), this::maxBytes);
    }

    private void gauge(Metrics metrics, MetricName name, LongSupplier value) {
        metrics.removeMetric(name);
        metrics.addMetric(name, (Gauge<Long>) (config, nowMs) -> value.getAsLong());
        gaugeRemovals.add(() -> metrics.removeMetric(name));
    }

    private long maxBytes() {
        return shares.maxBytes(kind.share);
    }

    /** Whether a request that would create this name, if it is new, may go to the coordinator. Logs a refusal. */
    public boolean admits(AuthorizableRequestContext client, String name) {
        long usedBytes = ledger.bytes();
        long maxBytes = maxBytes();
        long reserveBytes = maxBytes / RESERVE_DIVISOR;
        if (usedBytes < maxBytes - reserveBytes) {
            if (!fromReserve.isEmpty()) {
                fromReserve.clear();
            }
            return true;
        }
        if (bytesOf(name) != 0) {
            return true;
        }
        if (usedBytes < maxBytes && takeFromReserve(client, reserveBytes, usedBytes)) {
            return true;
        }
        warning.log(effect, client, name, usedBytes);
        return false;
    }

    /** What a name will take is not known yet, so each counts as an average one. */
    private boolean takeFromReserve(AuthorizableRequestContext client, long reserveBytes, long usedBytes) {
        if (fromReserve.size() >= MAX_CLIENTS) {
            fromReserve.clear();
        }
        long averageBytes = Math.max(1, usedBytes / Math.max(1, ledger.names()));
        long taken =
                fromReserve.merge(new Client(client.principal().toString(), client.clientAddress()), 1L, Long::sum);
        return taken <= Math.max(1, reserveBytes / CLIENTS_OF_RESERVE / averageBytes);
    }

    /**
     * As {@link #admits}, for a member that joins a group. Beyond the bound, a group that takes half of all, and more than 1 MiB, gets no new
     * member either.
     */
    public boolean admitsMember(AuthorizableRequestContext client, String group) {
        long usedBytes = ledger.bytes();
        if (usedBytes >= maxBytes() && bytesOf(group) > Math.max(usedBytes / 2, LARGE_GROUP_BYTES)) {
            warning.log("a new member of the largest group is refused", client, group, usedBytes);
            return false;
        }
        return admits(client, group);
    }

    private long bytesOf(String name) {
        return ledger.bytesOf(partitionFor.applyAsInt(name), name);
    }

    /** What to tell a refused client, where the protocol has a message. */
    public String refusal() {
        return "the coordinator has no room for a new " + kind.noun + " or member, see " + kind.share.key();
    }

    /** Removes the metrics. Owner's thread. */
    @Override
    public void close() {
        gaugeRemovals.forEach(Runnable::run);
        gaugeRemovals.clear();
    }
}
