package io.gregor.contracts;

import io.gregor.api.cluster.ClusterState;
import java.util.Objects;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.utils.Time;
import org.jspecify.annotations.Nullable;

/**
 * Lets one replay of a topic run in the cluster. The lock is a key of the state with the value {@code TIME_MS NODE RANDOM},
 * which its holder renews. Wrong clocks or a long pause can give it two holders until the first one renews; they then
 * send letters twice, and lose none. Owned by the thread of the command.
 */
final class ReplayLock implements AutoCloseable {
    static final long EXPIRY_MS = 30_000;
    static final long RENEW_MS = 5_000;

    private final ClusterState state;
    private final String key;
    private final String holder;
    private final Time time;
    private @Nullable String held;
    private long renewedMs;

    ReplayLock(ClusterState state, String prefix, int nodeId, Time time) {
        this.state = state;
        this.key = prefix + "lock";
        this.holder = nodeId + " " + Uuid.randomUuid();
        this.time = time;
    }

    /** Throws an IllegalArgumentException if another replay runs. Otherwise this node's copy of the state is up to date. */
    void take() {
        if (write(null)) {
            return;
        }
        String other =
                state.read(ReplayPosition.STATE).toCompletableFuture().join().get(key);
        String[] words = Objects.requireNonNullElse(other, "").split(" ", -1);
        boolean isLive = words.length > 1
                && words[0].matches("\\d{1,18}")
                && Math.abs(time.milliseconds() - Long.parseLong(words[0])) < EXPIRY_MS;
        if (isLive || !write(other)) {
            throw new IllegalArgumentException(
                    "another replay of this topic runs" + (isLive ? " on node=" + words[1] : "")
                            + "; wait for its end, or for " + EXPIRY_MS / 1000 + " s if that node has died");
        }
    }

    /** Renews the lock if that is due, and throws an IllegalArgumentException if it is lost. */
    void keep() {
        if (held != null && time.hiResClockMs() - renewedMs >= RENEW_MS && !write(held)) {
            held = null;
            throw new IllegalArgumentException("another replay has taken over");
        }
    }

    private boolean write(@Nullable String expected) {
        String next = time.milliseconds() + " " + holder;
        boolean isSet = state.compareAndSet(ReplayPosition.STATE, key, expected, next)
                .toCompletableFuture()
                .join();
        if (isSet) {
            held = next;
            renewedMs = time.hiResClockMs();
        }
        return isSet;
    }

    /** A lock that cannot be released expires. */
    @Override
    public void close() {
        if (held != null) {
            state.compareAndSet(ReplayPosition.STATE, key, held, null)
                    .exceptionally(fault -> false)
                    .toCompletableFuture()
                    .join();
        }
    }
}
