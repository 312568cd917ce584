package io.gregor.shared.coordinator;

import io.gregor.engine.coordinator.CoordinatorKind;
import io.gregor.engine.coordinator.CoordinatorLedger;
import io.gregor.internal.node.HeapBudget;
import io.gregor.internal.node.HeapShare;
import io.gregor.shared.room.FullShareWarning;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
 * <p>Beyond the limit is a reserve, of which each client may hold a tenth. So the application that has used up
 * the rest is refused first, and is the one in the log. A name that the coordinator has is never refused. Nor is one
 * of a partition that is not active here, for which the client needs the coordinator's own error.
 */
public final class CoordinatorRoom implements HeapBudget.Source, AutoCloseable {
    private static final int CLIENTS_OF_RESERVE = 10;
    private static final int MAX_CLIENTS = 10_000;
    private static final long LARGE_GROUP_BYTES = 1 << 20;

    private final CoordinatorLedger ledger;
    private final HeapShare share;
    private final String noun;
    private final HeapBudget budget;
    private final ToIntFunction<String> partitionFor;
    private final FullShareWarning warning;
    private final String effect;
    private final List<Runnable> removals = new ArrayList<>();

    /** What each client held when it first asked beyond the limit. What it holds more is from the reserve. */
    private final Map<String, Long> heldAtLimit = new ConcurrentHashMap<>();

    /** @param partitionFor gives the coordinator's partition for a name */
    public CoordinatorRoom(CoordinatorLedger ledger, HeapBudget budget, ToIntFunction<String> partitionFor, Time time) {
        this.ledger = ledger;
        boolean hasGroups = ledger.kind() == CoordinatorKind.GROUPS;
        this.share = hasGroups ? HeapShare.GROUPS : HeapShare.TRANSACTIONAL_IDS;
        this.noun = hasGroups ? "group" : "transactional id";
        this.budget = budget;
        this.partitionFor = partitionFor;
        this.warning = new FullShareWarning(share, budget, time);
        this.effect = "a new " + noun + " is refused";
    }

    /** Draws on the budget, and shows the estimate and the bound as metrics, until {@link #close}. Owner's thread. */
    public void measure(Metrics metrics, String group) {
        removals.add(budget.draw(share, this));
        gauge(metrics, metrics.metricName("state-bytes", group, "The estimated heap of the state."), ledger::bytes);
        gauge(metrics, metrics.metricName("state-max-bytes", group, "The bound of state-bytes."), this::maxBytes);
    }

    private void gauge(Metrics metrics, MetricName name, LongSupplier value) {
        metrics.removeMetric(name);
        metrics.addMetric(name, (Gauge<Long>) (config, nowMs) -> value.getAsLong());
        removals.add(() -> metrics.removeMetric(name));
    }

    @Override
    public long bytes() {
        return ledger.bytes();
    }

    @Override
    public Optional<String> largestClient() {
        return ledger.owners()
                .largest()
                .filter(most -> HeapBudget.isNotable(most.bytes(), ledger.bytes()))
                .map(most -> most.client() + " clientId=" + most.clientId() + " has bytes=" + most.bytes());
    }

    @Override
    public long inheritedBytes() {
        return Math.max(0, ledger.bytes() - ledger.owners().bytes());
    }

    private long maxBytes() {
        return budget.maxBytes(share);
    }

    /** Whether a request that would create this name, if it is new, may go to the coordinator. Logs a refusal. */
    public boolean admits(AuthorizableRequestContext client, String name) {
        if (bytesOf(name) != 0) {
            return true;
        }
        long usedBytes = ledger.bytes();
        HeapBudget.Bound bound = budget.bound(share);
        String owner = "principal="
                + FullShareWarning.shown(client.principal().getPrincipalType()
                        + ':'
                        + client.principal().getName()) + " address="
                + client.clientAddress().getHostAddress();
        if (usedBytes < bound.limitBytes()) {
            if (!heldAtLimit.isEmpty()) {
                heldAtLimit.clear();
            }
        } else if (usedBytes >= bound.ceilingBytes()
                || heldFromReserve(owner) > bound.reserveBytes() / CLIENTS_OF_RESERVE) {
            warning.log(effect, client, name, usedBytes);
            return false;
        }
        ledger.owners().claim(name, owner, FullShareWarning.shown(client.clientId()));
        return true;
    }

    private long heldFromReserve(String owner) {
        if (heldAtLimit.size() >= MAX_CLIENTS) {
            heldAtLimit.clear();
        }
        long heldBytes = ledger.owners().bytesOf(owner);
        return heldBytes - heldAtLimit.computeIfAbsent(owner, first -> heldBytes);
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
        return "the coordinator has no room for a new " + noun + " or member, see " + share.key();
    }

    /** Ends what {@link #measure} has begun. Owner's thread. */
    @Override
    public void close() {
        removals.forEach(Runnable::run);
        removals.clear();
    }
}
