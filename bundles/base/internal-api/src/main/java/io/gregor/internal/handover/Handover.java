package io.gregor.internal.handover;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.gregor.internal.events.NodeEvents;
import io.gregor.internal.node.EngineThread;
import io.gregor.internal.node.Role;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.BundleContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps what stopped components have left, until their successors take it. A service that lasts as long as this
 * bundle. Shared: any thread.
 */
public final class Handover {
    private static final Logger LOGGER = LoggerFactory.getLogger(Handover.class);

    /** By the name of the slot, oldest first. */
    @GuardedBy("this")
    private final Map<String, Left> left = new LinkedHashMap<>();

    private final Map<String, LastingServices> services = new ConcurrentHashMap<>();
    private final NodeEvents events = new NodeEvents();
    private final BooleanSupplier isNodeRunning;
    private final BundleContext lasting;
    private volatile @Nullable UpdateInProgress update;

    private record Left(Object state, Runnable close) {}

    /** Starts empty. {@code lasting} is a context that outlives the components. */
    public Handover(BooleanSupplier isNodeRunning, BundleContext lasting) {
        this.isNodeRunning = isNodeRunning;
        this.lasting = lasting;
    }

    /** The slot of a component of which the node has one. */
    public <T extends Record> Slot<T> slot(Class<T> type) {
        return new Slot<>(this, type.getSimpleName(), type);
    }

    /** The slot of a component of which each role has one. */
    public <T extends Record> Slot<T> slot(Class<T> type, Role role) {
        return new Slot<>(this, type.getSimpleName() + "/" + role.property(), type);
    }

    /** Whether a component that stops now has a successor to expect. False while the framework starts or stops. */
    public boolean isNodeRunning() {
        return isNodeRunning.getAsBoolean();
    }

    /** The services that stay registered for this owner. Each of its versions gets the same object. */
    public LastingServices services(String owner) {
        return services.computeIfAbsent(owner, name -> new LastingServices(lasting));
    }

    /** The events that wait for plugins. They outlive the bundles that publish and deliver them. */
    public NodeEvents events() {
        return events;
    }

    /** A context that stays valid when the caller's bundle stops. */
    public BundleContext lasting() {
        return lasting;
    }

    /** The names of the slots whose state nobody has taken, oldest first. */
    public synchronized List<String> untaken() {
        return List.copyOf(left.keySet());
    }

    /** Lets the components that stop or start until {@link #end} know that this update is the cause. */
    public void begin(UpdateInProgress next) {
        update = next;
    }

    /** Ends what {@link #begin} has begun. The update ends its {@link Overlap} itself. */
    public void end() {
        update = null;
    }

    /** Whether an update stops and starts bundles with state now. */
    public boolean isUpdating() {
        return update != null;
    }

    /** That of a component that stops or starts now. */
    public Overlap overlap() {
        UpdateInProgress now = update;
        return now == null ? Overlap.NONE : now.overlap();
    }

    /**
     * Reports that a component cannot start.
     *
     * @return true during an update, which brings the previous bundles back; otherwise the caller ends the node
     */
    public boolean refuses(String reason) {
        UpdateInProgress now = update;
        if (now != null) {
            now.onRefusal().accept(reason);
        }
        return now != null;
    }

    synchronized Optional<Object> find(String name) {
        return Optional.ofNullable(left.get(name)).map(Left::state);
    }

    synchronized void put(String name, Object state, Runnable close) {
        left.put(name, new Left(state, close));
    }

    synchronized void remove(String name) {
        left.remove(name);
    }

    /** Closes what nobody has taken. Users stop before the services that they use, so the oldest goes first. */
    void close() {
        List<Left> rest;
        synchronized (this) {
            rest = List.copyOf(left.values());
            left.clear();
        }
        for (Left one : rest) {
            try {
                EngineThread.run(one.close());
            } catch (RuntimeException | LinkageError fault) {
                LOGGER.error(
                        "the state of a stopped bundle cannot be closed: state={}",
                        one.state().getClass().getSimpleName(),
                        fault);
            }
        }
    }
}
