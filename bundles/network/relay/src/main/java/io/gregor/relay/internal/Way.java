package io.gregor.relay.internal;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.gregor.internal.cluster.PeerException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.common.utils.Time;
import org.jspecify.annotations.Nullable;

/**
 * What a relay knows of the way to one target. At most one test runs at a time, so that clients cause few calls between the nodes.
 * Shared: any thread.
 */
public final class Way {
    /** A test's result holds for this long. */
    static final long RETEST_MS = 100;

    /** A failure that took this long means a silent host. New connections then do not wait for the next test. */
    static final long SLOW_MS = 1_000;

    /** A broker that starts or stops fails for a shorter time. */
    static final long REPORTED_AFTER_MS = 2_000;

    private final Supplier<CompletableFuture<InetSocketAddress>> lookUp;
    private final Function<InetSocketAddress, CompletableFuture<InetSocketAddress>> probe;
    private final Time time;
    private volatile State state;

    @GuardedBy("this")
    private CompletableFuture<InetSocketAddress> test = CompletableFuture.failedFuture(new IOException("not tested"));

    /**
     * The result of the last test. Immutable.
     *
     * @param address null unless the test has passed
     * @param problem empty if the test has passed
     */
    private record State(
            @Nullable InetSocketAddress address, String problem, long failingSinceMs, long testedMs, boolean wasSlow) {}

    /**
     * Knows nothing yet.
     *
     * @param lookUp asks the target for its address
     * @param probe completes with an address if the target accepts this node's proof there
     */
    Way(
            Supplier<CompletableFuture<InetSocketAddress>> lookUp,
            Function<InetSocketAddress, CompletableFuture<InetSocketAddress>> probe,
            Time time) {
        this.lookUp = lookUp;
        this.probe = probe;
        this.time = time;
        this.state = new State(null, "", 0, time.hiResClockMs() - RETEST_MS, false);
    }

    /** The address for a new connection. */
    CompletableFuture<InetSocketAddress> address() {
        State now = state;
        if (now.address() != null) {
            return CompletableFuture.completedFuture(now.address());
        }
        CompletableFuture<InetSocketAddress> next = test();
        return now.wasSlow() ? CompletableFuture.failedFuture(new IOException(now.problem())) : next;
    }

    /** Tries the known address, and else asks for the present one. */
    public synchronized CompletableFuture<InetSocketAddress> test() {
        State before = state;
        long beganMs = time.hiResClockMs();
        if (test.isDone() && beganMs - before.testedMs() >= RETEST_MS) {
            InetSocketAddress known = before.address();
            test = (known == null ? find() : probe.apply(known).exceptionallyCompose(moved -> find()))
                    .whenComplete((address, fault) -> state = after(before, beganMs, address, fault));
        }
        return test;
    }

    private CompletableFuture<InetSocketAddress> find() {
        return lookUp.get().thenCompose(probe);
    }

    private State after(State before, long beganMs, @Nullable InetSocketAddress address, @Nullable Throwable fault) {
        long nowMs = time.hiResClockMs();
        return fault == null
                ? new State(address, "", 0, nowMs, false)
                : new State(
                        null,
                        reason(fault),
                        before.problem().isEmpty() ? beganMs : before.failingSinceMs(),
                        nowMs,
                        nowMs - beganMs >= SLOW_MS);
    }

    /** Why the target has been out of reach for a while. */
    public Optional<String> problem() {
        State now = state;
        return Optional.of(now.problem())
                .filter(text -> !text.isEmpty() && now.testedMs() - now.failingSinceMs() >= REPORTED_AFTER_MS);
    }

    static String reason(Throwable fault) {
        Throwable cause = fault instanceof CompletionException && fault.getCause() != null ? fault.getCause() : fault;
        return cause instanceof PeerException known
                ? known.reason()
                : Objects.requireNonNullElse(cause.getMessage(), cause.toString());
    }
}
