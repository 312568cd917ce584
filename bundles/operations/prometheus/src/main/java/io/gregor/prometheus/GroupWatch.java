package io.gregor.prometheus;

import io.gregor.internal.cluster.Peers;
import io.gregor.internal.node.EngineThread;
import io.gregor.internal.status.Condition;
import io.gregor.internal.status.GroupJoins;
import io.gregor.internal.status.StatusSource;
import io.gregor.prometheus.internal.RecentJoins;
import io.gregor.prometheus.internal.StuckGroups;
import io.gregor.shared.outcome.UnreadRecords;
import io.gregor.shared.outcome.UnreadRecords.Offset;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.utils.Time;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/**
 * Reads the lag of this broker's groups twice a minute, so that the status knows at once which are stuck. Shared: any
 * thread.
 */
@Component(immediate = true)
public final class GroupWatch implements StatusSource, GroupJoins {
    private static final long INTERVAL_S = 30;

    private final CoordinatedGroups groups;
    private final RecentJoins joins = new RecentJoins();
    private final CountDownLatch stopped = new CountDownLatch(1);
    private volatile StuckGroups stuck = StuckGroups.NONE;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile @Nullable Peers peers;

    /** Called by Declarative Services. */
    @Activate
    public GroupWatch(@Reference CoordinatedGroups groups) {
        this.groups = groups;
    }

    @Activate
    void start() {
        EngineThread.daemon("gregor-group-watch", this::watch).start();
    }

    @Deactivate
    void stop() {
        stopped.countDown();
    }

    /** Reads again before it names a group, because that may have moved on since the last reading. */
    @Override
    public List<Condition> conditions() {
        long nowMs = Time.SYSTEM.hiResClockMs();
        return stuck.conditions(nowMs).isEmpty()
                ? List.of()
                : read(Map.of(), nowMs).conditions(nowMs);
    }

    @Override
    public void joined(String group, Collection<String> topics) {
        joins.add(group, topics, stuck.visitors().contains(group));
    }

    private void watch() {
        try {
            while (!stopped.await(INTERVAL_S, TimeUnit.SECONDS)) {
                long nowMs = Time.SYSTEM.hiResClockMs();
                stuck = read(joins.take(), nowMs).withRecords(this::exhausted, nowMs);
            }
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        }
    }

    private StuckGroups read(Map<String, Set<String>> joined, long nowMs) {
        StuckGroups before = stuck;
        Set<String> visitors = new HashSet<>(before.visitors());
        visitors.addAll(joined.keySet());
        return before.next(groups.lagOfMembers(visitors), joined, nowMs);
    }

    private Set<Offset> exhausted(Set<Offset> offsets) {
        Peers current = peers;
        return current == null ? Set.of() : UnreadRecords.noneAfter(offsets, groups::leader, current);
    }
}
