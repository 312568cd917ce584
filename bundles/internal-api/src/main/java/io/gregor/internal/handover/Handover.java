package io.gregor.internal.handover;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.gregor.internal.node.EngineThread;
import io.gregor.internal.node.Role;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.BundleContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps what stopped components have left, until their successors take it. There is one for each node, and it lasts as
 * long as this bundle. Shared: any thread.
 */
public final class Handover {
    /** That of this node. Outside a framework the node never runs, so nothing is left. */
    public static final Handover NODE = new Handover();

    private static final Logger LOGGER = LoggerFactory.getLogger(Handover.class);

    /** By the name of the slot, oldest first. */
    @GuardedBy("this")
    private final Map<String, Left> left = new LinkedHashMap<>();

    private volatile BooleanSupplier isNodeRunning = () -> false;
    private volatile @Nullable BundleContext lasting;
    private volatile @Nullable Consumer<String> onRefusal;

    private volatile Overlap overlap = Overlap.NONE;

    private record Left(Object state, Runnable close) {}

    Handover() {}

    public Handover(BooleanSupplier isRunning, BundleContext context) {
        open(isRunning, context);
    }

    public BundleContext lasting() {
        return Objects.requireNonNull(lasting);
    }

    public void begin(UpdateInProgress next) {
        overlap = next.overlap();
        onRefusal = next.onRefusal();
    }

    public void end() {
        overlap = Overlap.NONE;
        onRefusal = null;
    }

    public boolean isUpdating() {
        return isTrying();
    }

    void open(BooleanSupplier isRunning, @Nullable BundleContext context) {
        isNodeRunning = isRunning;
        lasting = context;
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

    /** A context whose services stay registered when their component stops. Outside a framework, it is {@code own}. */
    public BundleContext lasting(BundleContext own) {
        return Objects.requireNonNullElse(lasting, own);
    }

    /** The names of the slots whose state nobody has taken, oldest first. */
    public synchronized List<String> untaken() {
        return List.copyOf(left.keySet());
    }

    /** Sets who is told of {@link #refuses refusals} while new bundles are tried; null afterwards. */
    public void onRefusal(@Nullable Consumer<String> listener) {
        onRefusal = listener;
    }

    /** Lets the components that stop or start from now on overlap; {@link Overlap#NONE} afterwards. */
    public void overlap(Overlap next) {
        overlap = next;
    }

    /** That of a component that stops or starts now. */
    public Overlap overlap() {
        return overlap;
    }

    /** Whether an update stops and starts bundles with state now. */
    public boolean isTrying() {
        return onRefusal != null;
    }

    /**
     * Reports that a component cannot start.
     *
     * @return true if new bundles are being tried, so that the previous ones come back; otherwise the caller ends the node
     */
    public boolean refuses(String reason) {
        Consumer<String> listener = onRefusal;
        if (listener != null) {
            listener.accept(reason);
        }
        return listener != null;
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
