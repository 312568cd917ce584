package io.gregor.dispatch.internal.filter;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.gregor.dispatch.internal.batch.DecodedBatches;
import io.gregor.dispatch.internal.batch.LargeBatchTurns;
import io.gregor.dispatch.internal.batch.ResponseRoom;
import io.gregor.dispatch.internal.jmx.Beans;
import io.gregor.dispatch.internal.request.DispatchedRequest;
import io.gregor.dispatch.internal.settings.FilterKind;
import io.gregor.dispatch.internal.settings.FilterOrder;
import io.gregor.dispatch.internal.thread.AllocatedBytes;
import io.gregor.dispatch.internal.topics.RoleTopicNames;
import io.gregor.internal.dispatch.FilterRow;
import io.gregor.internal.dispatch.RecordFilters;
import io.gregor.internal.node.Role;
import io.gregor.internal.plugin.Protection;
import io.gregor.internal.plugin.ServingState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Predicate;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.raft.KRaftConfigs;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.Bundle;
import org.osgi.framework.ServiceReference;

/**
 * The filter services of one role. Shared: any thread. To remove a filter, the registry first takes it out of the
 * chains and then waits until no thread is inside it. A filter whose properties change is bound anew; the previous
 * binding still sees the responses to its requests in flight.
 */
public final class FilterRegistry {
    /** Shorter than SCR's lock timeout for a component that is being changed. */
    private static final Duration DRAIN_LIMIT = Duration.ofSeconds(4);

    /** Suspended requests may hold this fraction of the heap. */
    private static final int HEAP_DIVISOR = 8;

    /** Filtered responses may hold this fraction of the heap, and so may large batches while they are filtered. */
    private static final int RESPONSES_DIVISOR = 10;

    private static final long BACKOFF_MS = 200;

    private final BoundFilter.Source source;
    private final FilterWatchdog watchdog;
    private final FilterWaits waits;
    private final ResponseRoom room;
    private final LargeBatchTurns turns;
    private final MissingFilters missing;
    private final FilterBeans beans;
    private final FilterAccounts accounts = new FilterAccounts();
    private final RoleTopicNames topics = new RoleTopicNames();
    private volatile List<FilterChain.Stage> recordStages = List.of();
    private volatile FilteredTopics filteredTopics = FilteredTopics.NONE;
    private volatile Runnable onChange = () -> {};
    private volatile int nodeId = -1;
    private volatile Predicate<DispatchedRequest> isOfNode = request -> false;

    @GuardedBy("this")
    private final List<BoundFilter> bound = new ArrayList<>();

    @GuardedBy("this")
    private final ServingFilters serving;

    /** Bindings that were replaced because their properties changed. */
    @GuardedBy("this")
    private final List<BoundFilter> previous = new ArrayList<>();

    /** The placeholder of each is bound. */
    @GuardedBy("this")
    private final List<FilterGap> gaps = new ArrayList<>();

    @GuardedBy("this")
    private boolean isClosed;

    public FilterRegistry(
            BoundFilter.Source source,
            Function<ServiceReference<?>, ServingState> servingStates,
            FilterWatchdog watchdog,
            FilterWaits waits,
            ResponseRoom room,
            FilterBeans beans) {
        this.source = source;
        this.serving = new ServingFilters(bound, servingStates);
        this.watchdog = watchdog;
        this.waits = waits;
        this.room = room;
        this.turns = new LargeBatchTurns(room.usage().limitBytes() / DecodedBatches.BATCH_LIMIT_BYTES);
        this.missing = new MissingFilters(watchdog.clockNs());
        this.beans = beans;
    }

    /** Creates the registry of a role, with a watchdog for its handler threads. */
    public static FilterRegistry of(
            Role role,
            AbstractConfig config,
            BoundFilter.Source source,
            Function<ServiceReference<?>, ServingState> servingStates,
            FilterWatchdog.Replacement threads) {
        String name = role.property();
        FilterWaits.Timer timer = FilterWaits.timer("gregor-filter-timer-" + name);
        FilterClock clock = new FilterClock(System::nanoTime, tick -> timer.after(FilterClock.TICK_MS, tick));
        FilterWaits waits = new FilterWaits(timer, clock, Runtime.getRuntime().maxMemory() / HEAP_DIVISOR);
        FilterWatchdog watchdog =
                new FilterWatchdog("gregor-filter-watch-" + name, threads, clock, AllocatedBytes::ofThisThread);
        ResponseRoom room = new ResponseRoom(clock, Runtime.getRuntime().maxMemory() / RESPONSES_DIVISOR);
        FilterRegistry registry = new FilterRegistry(
                source, servingStates, watchdog, waits, room, new FilterBeans(new Beans(config), name));
        registry.nodeId = Objects.toString(config.originals().get(KRaftConfigs.NODE_ID_CONFIG), "-1")
                .strip()
                .transform(Integer::parseInt);
        return registry;
    }

    /** Sets the work that the changing thread runs when the set of filters in use changes. */
    public void onChange(Runnable work) {
        onChange = work;
    }

    /** Sets what recognizes the traffic of the cluster's own nodes, which passes only the filters that ask for it. */
    public void knowNodesBy(Predicate<DispatchedRequest> test) {
        isOfNode = test;
    }

    boolean isOfNode(DispatchedRequest request) {
        return isOfNode.test(request);
    }

    /** Sets the remembered filters. Each has a placeholder, which is used whenever its plugin does not provide the filter. */
    public void expect(List<Protection> filters) {
        synchronized (this) {
            bound.removeIf(filter -> filter.reference() instanceof RememberedService);
            filters.forEach(filter -> bound.add(BoundFilter.standingInFor(filter, source, watchdog.clockNs())));
        }
        onChange.run();
    }

    /** The topic names that filters see. */
    public RoleTopicNames topics() {
        return topics;
    }

    int nodeId() {
        return nodeId;
    }

    public FilterWatchdog watchdog() {
        return watchdog;
    }

    FilterWaits waits() {
        return waits;
    }

    public ResponseRoom room() {
        return room;
    }

    public LargeBatchTurns turns() {
        return turns;
    }

    /** Runs brief work on the timer's thread, after a pause. */
    public void afterBackoff(long pauseMs, Runnable work) {
        waits.timer().after(pauseMs, work);
    }

    /** See {@link RecordFilters.Source#reserveHeap}. */
    public int reserveHeap(DispatchedRequest request, String topic, int wantedBytes) {
        int bytes = (int) Math.min(wantedBytes, room.portionBytes());
        return room.lease(request).hold(bytes, topic) ? bytes : 0;
    }

    public MissingFilters missing() {
        return missing;
    }

    public FilteredTopics filteredTopics(MetadataImage image) {
        FilteredTopics last = filteredTopics;
        FilteredTopics current = last.with(image, recordStages);
        if (current != last) {
            filteredTopics = current;
        }
        return current;
    }

    /** Applies the serving states to the record filters, and lets go of those that have left. */
    public synchronized void refresh() {
        gaps.stream()
                .filter(gap -> !ServingFilters.isUsed(servingState(gap.placeholder())))
                .toList()
                .forEach(this::end);
        List<FilterChain.Stage> stages =
                serving.stages(filter -> filter.settings().kind() == FilterKind.RECORDS);
        if (!stages.equals(recordStages)) {
            recordStages = stages;
            filteredTopics = filteredTopics.with(filteredTopics.image(), stages);
        }
    }

    /** Builds the chain of an API key; null without request filters. */
    public @Nullable synchronized FilterChain chain(short key) {
        List<FilterChain.Stage> stages =
                serving.stages(filter -> filter.settings().seesApi(key) && !filter.isIdle());
        return stages.isEmpty() ? null : new FilterChain(this, stages);
    }

    private synchronized ServingState servingState(BoundFilter filter) {
        return serving.stateOf(filter);
    }

    /** Adds a filter service. */
    public void add(ServiceReference<?> reference, FilterKind kind) {
        synchronized (this) {
            BoundFilter added = bind(reference, kind);
            bound.add(added);
            gaps.stream().filter(gap -> gap.isFilledBy(added)).findFirst().ifPresent(this::end);
            changed();
        }
        onChange.run();
    }

    @GuardedBy("this")
    private BoundFilter bind(ServiceReference<?> reference, FilterKind kind) {
        BoundFilter filter = new BoundFilter(reference, kind, source, FilterOrder.of(reference), watchdog.clockNs());
        filter.onIdle(() -> onChange.run());
        return filter;
    }

    /** The properties of a filter service changed. */
    public void change(ServiceReference<?> reference) {
        synchronized (this) {
            List<BoundFilter> changed = new ArrayList<>();
            for (BoundFilter filter : bound) {
                if (filter.reference().equals(reference)) {
                    changed.add(bind(reference, filter.settings().kind()));
                }
            }
            takeOut(bound, reference).forEach(filter -> {
                filter.use(false);
                previous.add(filter);
            });
            bound.addAll(changed);
            changed();
        }
        onChange.run();
    }

    /** Removes a filter service and waits until no thread is inside it. */
    public void remove(ServiceReference<?> reference) {
        List<BoundFilter> leaving;
        synchronized (this) {
            leaving = takeOut(bound, reference);
            leaving.forEach(filter -> FilterGap.of(filter, watchdog.clockNs()).ifPresent(this::begin));
            leaving.addAll(takeOut(previous, reference));
            leaving.forEach(BoundFilter::leave); // first, so that no call begins after the watchdog has ended
            changed();
        }
        onChange.run();
        leaving.forEach(filter -> {
            watchdog.awaitOutside(filter, DRAIN_LIMIT);
            filter.close();
            accounts.left(filter);
        });
    }

    @GuardedBy("this")
    private void begin(FilterGap gap) {
        if (!isClosed) {
            gaps.add(gap);
            bound.add(gap.placeholder());
            afterBackoff(BACKOFF_MS, () -> watch(gap));
        }
    }

    /** Stops waiting for the filters of a bundle that is uninstalled. */
    public void uninstalled(Bundle bundle) {
        List<FilterGap> over;
        synchronized (this) {
            over = gaps.stream().filter(gap -> gap.isOf(bundle)).toList();
        }
        over.forEach(this::watch);
    }

    private void watch(FilterGap gap) {
        synchronized (this) {
            if (isClosed || !gaps.contains(gap)) {
                return;
            }
            if (!gap.isOver(watchdog.clockNs().getAsLong())) {
                afterBackoff(BACKOFF_MS, () -> watch(gap));
                return;
            }
            end(gap);
        }
        onChange.run();
    }

    @GuardedBy("this")
    private void end(FilterGap gap) {
        gaps.remove(gap);
        bound.remove(gap.placeholder());
        gap.placeholder().leave();
        changed();
    }

    private static List<BoundFilter> takeOut(List<BoundFilter> from, ServiceReference<?> reference) {
        List<BoundFilter> found = new ArrayList<>(from.stream()
                .filter(filter -> filter.reference().equals(reference) && !filter.isPlaceholder())
                .toList());
        from.removeAll(found);
        return found;
    }

    @GuardedBy("this")
    private void changed() {
        watchdog.shortestLimitNs(
                bound.stream().mapToLong(BoundFilter::limitNs).min().orElse(FilterWatchdog.NO_LIMIT));
        beans.show(bound().stream().map(BoundFilter::name).distinct().toList(), this::row);
        if (bound.stream().anyMatch(filter -> filter.settings().kind() == FilterKind.RECORDS)) {
            beans.showRoom(room);
        }
    }

    /** Resets the circuit breakers of the filters with this name. Returns false if none could be reset. */
    public boolean tryAgain(String name) {
        return bound().stream()
                .filter(filter -> filter.name().equals(name))
                .map(filter -> filter.circuitBreaker().tryAgain())
                .reduce(false, Boolean::logicalOr);
    }

    /** The number of requests that will come back to a bundle's filters. */
    public long inFlight(long bundleId) {
        return bound().stream()
                .filter(filter -> FilterAccounts.isOf(filter, bundleId))
                .mapToLong(BoundFilter::inFlight)
                .sum();
    }

    /** The filter metrics of each bundle. */
    public List<FilterAccount> accounts() {
        return accounts.of(bound());
    }

    /** The current state of all filters, in chain order. */
    public List<FilterRow> rows() {
        return bound().stream()
                .sorted(Comparator.comparing(BoundFilter::order))
                .map(filter -> FilterRows.row(filter, servingState(filter)))
                .toList();
    }

    /** The newest filter of a name that is used, else the newest one; null if there is none. */
    @Nullable
    FilterRow row(String name) {
        return bound().stream()
                .filter(filter -> filter.name().equals(name))
                .max(Comparator.comparing(BoundFilter::isUsed)
                        .thenComparingLong(filter -> filter.order().serviceId()))
                .map(filter -> FilterRows.row(filter, servingState(filter)))
                .orElse(null);
    }

    synchronized List<BoundFilter> bound() {
        return serving.listed();
    }

    /** Unregisters the MBeans for good. */
    public void removeBeans() {
        beans.close();
    }

    /** Stops the watchdog and unregisters the MBeans. */
    public void close() {
        synchronized (this) {
            isClosed = true;
            List.copyOf(gaps).forEach(this::end);
        }
        watchdog.shortestLimitNs(FilterWatchdog.NO_LIMIT);
        beans.close();
    }
}
