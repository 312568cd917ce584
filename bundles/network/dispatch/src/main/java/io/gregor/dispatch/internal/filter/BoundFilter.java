package io.gregor.dispatch.internal.filter;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.gregor.dispatch.internal.request.DispatchedRequest;
import io.gregor.dispatch.internal.request.FilterDelays;
import io.gregor.dispatch.internal.settings.FilterBudget;
import io.gregor.dispatch.internal.settings.FilterKind;
import io.gregor.dispatch.internal.settings.FilterOrder;
import io.gregor.dispatch.internal.settings.FilterProperties;
import io.gregor.dispatch.internal.settings.FilterSettings;
import io.gregor.internal.plugin.Protection;
import java.util.Objects;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.Bundle;
import org.osgi.framework.ServiceReference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One filter service. Its service object is fetched when the first request needs it, because a filter may depend on services of
 * dispatch. Shared: any thread; see {@code filter}.
 */
public final class BoundFilter {
    /** Gets and ungets service objects: the bundle context, or a map in tests. */
    public interface Source {
        /** The service object; null if it cannot be created. */
        @Nullable
        Object open(ServiceReference<?> reference);

        /** The service object is no longer used. */
        void close(ServiceReference<?> reference);
    }

    private static final Logger LOGGER = LoggerFactory.getLogger(BoundFilter.class);
    private static final long NS_PER_MS = 1_000_000L;

    private final ServiceReference<?> reference;
    private final Source source;
    private final @Nullable Bundle bundle;
    private final String name;
    private final String bundleTitle;
    private final FilterOrder order;
    private final FilterSettings settings;
    private final FilterBudget budget;
    private final FilterCircuitBreaker circuitBreaker;
    private final FilterMetrics metrics = new FilterMetrics();
    private final FilterDelays delays;
    private final LongAdder inFlight = new LongAdder();
    private volatile boolean used = true;
    private volatile boolean gone;
    private volatile boolean isPlaceholder;
    private volatile boolean onTrial;
    private volatile @Nullable Object filter;
    private volatile @Nullable FilterLeaderships leaderships;
    private volatile boolean seesRequests = true;
    private volatile boolean seesResponses = true;

    private volatile Runnable onIdle = () -> {};

    @GuardedBy("this")
    private boolean opened;

    BoundFilter(
            ServiceReference<?> reference, FilterKind kind, Source source, FilterOrder order, LongSupplier clockNs) {
        this.reference = reference;
        this.source = source;
        this.name = reference.getProperty("component.name") instanceof String component
                ? component
                : "service " + reference.getProperty("service.id");
        this.order = order;
        this.bundle = reference.getBundle();
        this.bundleTitle = bundle == null ? "" : bundle.getSymbolicName() + " " + bundle.getVersion();
        this.settings = FilterProperties.read(reference, kind);
        this.budget = settings.budget();
        this.delays = new FilterDelays(clockNs);
        this.circuitBreaker =
                new FilterCircuitBreaker("filter=" + name() + " bundle=" + bundleTitle, settings, clockNs);
    }

    /** A binding with the same settings that is never in service, for a {@link FilterGap}. */
    BoundFilter placeholder(LongSupplier clockNs) {
        BoundFilter made = new BoundFilter(reference, settings.kind(), source, order, clockNs);
        made.isPlaceholder = true;
        made.seesRequests = seesRequests;
        made.seesResponses = seesResponses;
        return made;
    }

    /** A binding that refuses what a remembered filter has covered. */
    static BoundFilter standingInFor(Protection protection, Source source, LongSupplier clockNs) {
        RememberedService reference = new RememberedService(protection);
        BoundFilter made = new BoundFilter(reference, reference.kind(), source, FilterOrder.of(reference), clockNs);
        made.isPlaceholder = true;
        return made;
    }

    public boolean isPlaceholder() {
        return isPlaceholder;
    }

    public ServiceReference<?> reference() {
        return reference;
    }

    /** The name of its component, or the service's id. */
    String name() {
        return name;
    }

    /** The filter's bundle; null if the service was already unregistered when it was bound. */
    @Nullable
    Bundle bundle() {
        return bundle;
    }

    /** Symbolic name and version of the bundle; empty if there is none. */
    String bundleTitle() {
        return bundleTitle;
    }

    FilterOrder order() {
        return order;
    }

    public FilterSettings settings() {
        return settings;
    }

    public FilterCircuitBreaker circuitBreaker() {
        return circuitBreaker;
    }

    FilterMetrics metrics() {
        return metrics;
    }

    FilterDelays delays() {
        return delays;
    }

    /** The watchdog abandons a call after this time. */
    long limitNs() {
        return budget.limitNs();
    }

    /** Records a call that has returned. The call is a fault if it threw or exceeded the budget. */
    void recordCall(short apiKey, long ns, long bytes, @Nullable Throwable thrown, boolean hasTimeLimits) {
        metrics.call(ns, bytes);
        delays.delayed(ns);
        metrics.outcome(thrown != null);
        long judgedNs = hasTimeLimits ? ns : 0;
        String fault = thrown == null ? budget.violation(judgedNs, bytes) : "it threw " + thrown;
        if (fault == null) {
            return;
        }
        metrics.fault();
        if (thrown == null && judgedNs > budget.timeNs()) {
            circuitBreaker.slowCall(apiKey, ns, fault);
        } else if (thrown != null && settings.kind() == FilterKind.RECORDS) {
            circuitBreaker.log(apiKey, fault);
        } else {
            circuitBreaker.fault(apiKey, fault);
        }
        if (thrown != null) {
            LOGGER.debug("filter failed: filter={} apiKey={}", name(), apiKey, thrown);
        }
    }

    /** Records a wait that failed. It held no thread, so the filter stays in service. */
    void recordFailure(short apiKey, String what) {
        metrics.fault();
        circuitBreaker.log(apiKey, what);
    }

    /** Records a call that did not return, and trips the circuit breaker. */
    void giveUp(short apiKey, long ns, Thread lost, String thread) {
        circuitBreaker.lost(lost);
        metrics.call(ns, 0);
        metrics.fault();
        circuitBreaker.trip(
                apiKey,
                "a call did not return within " + FilterProperties.LIMIT + "=" + limitNs() / NS_PER_MS
                        + ", its request is refused and its thread replaced; the lost thread is now named " + thread);
    }

    /** Whether the filter receives new requests. */
    public boolean isUsed() {
        return used && !gone;
    }

    /** Sets whether the filter receives new requests. */
    void use(boolean isUsed) {
        used = isUsed;
    }

    /** Whether its bundle is on trial, or was when it was last used. */
    boolean isOnTrial() {
        return onTrial;
    }

    void onTrial(boolean isOnTrial) {
        onTrial = isOnTrial;
    }

    /** Whether the service is unregistered. */
    boolean isGone() {
        return gone;
    }

    /** Counts a request that comes back to the filter, with its response or after a suspension. */
    void beginWait() {
        inFlight.increment();
    }

    /** Ends the wait that {@link #beginWait} began. */
    void endWait() {
        inFlight.decrement();
    }

    /** The number of requests that will come back to the filter. */
    long inFlight() {
        return Math.max(0, inFlight.sum());
    }

    /** Whether both are the same service, or one component in two versions. A request passes only one of them. */
    boolean isVersionOf(BoundFilter other) {
        return reference.equals(other.reference)
                || (order.isSameComponent(other.order) && !Objects.equals(bundle, other.bundle));
    }

    /** Whether a processor may call it. Its activation could block. */
    public boolean isBrief() {
        return settings.isBrief() && filter != null;
    }

    /** The service object; null if it is out, unregistered or cannot be created. The last trips the circuit breaker. */
    public @Nullable Object inService(short apiKey) {
        if (circuitBreaker.reason() != null) {
            return null;
        }
        Object found = filter;
        return found != null || isPlaceholder ? found : open(apiKey);
    }

    /** Sets the work to run if the filter turns out to override neither method. */
    void onIdle(Runnable work) {
        onIdle = work;
    }

    private @Nullable Object open(short apiKey) {
        boolean isFirst;
        synchronized (this) {
            isFirst = !opened;
            if (isFirst && !gone) {
                make(apiKey);
            }
        }
        if (isFirst && isIdle()) {
            onIdle.run();
        }
        return filter;
    }

    @GuardedBy("this")
    private void make(short apiKey) {
        try {
            Object made = source.open(reference);
            if (made != null) {
                opened = true;
                seesRequests = settings.kind().seesRequests(made);
                seesResponses = settings.kind().seesResponses(made);
                leaderships = settings.kind().seesLeaderships(made) ? new FilterLeaderships(this) : null;
                filter = made;
            } else if (!gone) {
                circuitBreaker.trip(apiKey, "its component could not be activated; the log has the cause");
            }
        } catch (RuntimeException | LinkageError fault) {
            LOGGER.debug("filter could not be created: filter={}", name(), fault);
            circuitBreaker.trip(apiKey, "its object could not be created: " + fault);
        }
    }

    /** Whether the filter overrides {@code filterRequest} or {@code filterWrite}. True until the service object exists. */
    public boolean seesRequests() {
        return seesRequests;
    }

    /** Whether the filter overrides {@code filterResponse} or {@code filterRead}. True until the service object exists. */
    public boolean seesResponses() {
        return seesResponses;
    }

    /** Null unless the service object overrides {@code leadershipChanged}. */
    public @Nullable FilterLeaderships leaderships() {
        return leaderships;
    }

    /** Whether the service object exists and overrides neither method. */
    boolean isIdle() {
        return filter != null && !seesRequests && !seesResponses;
    }

    /** Refuses new calls. Does not wait for running ones. */
    void leave() {
        gone = true;
    }

    /** Releases the service object. The caller has waited for running calls. */
    synchronized void close() {
        gone = true;
        filter = null;
        if (opened) {
            opened = false;
            source.close(reference);
        }
    }

    @Override
    public String toString() {
        return name();
    }

    /** Notes in a request that this filter has refused it, so that the status can name the filter; see {@link RequestNotes#refusedBy}. */
    public void noteRefusal(DispatchedRequest request, @Nullable TopicPartition emptied) {
        request.ensureNotes()
                .refusedBy(
                        settings.name().isEmpty() ? name.substring(name.lastIndexOf('.') + 1) : settings.name(),
                        settings.check(),
                        emptied);
    }
}
