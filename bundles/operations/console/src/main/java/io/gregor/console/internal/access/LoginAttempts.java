package io.gregor.console.internal.access;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * Limits wrong passwords in the last minute: for a name from one address, for an address, and for all. An attempt
 * counts from its beginning, so parallel ones do not pass the limit. Shared: any thread.
 */
public final class LoginAttempts {
    /** How long a wrong password counts. */
    public static final Duration WINDOW = Duration.ofMinutes(1);

    static final int MOST_PER_NAME = 5;
    static final int MOST_PER_ADDRESS = 20;
    static final int MOST = 200;

    private final LongSupplier clockNs;
    private final Object lock = new Object();

    @GuardedBy("lock")
    private final List<Attempt> recent = new ArrayList<>();

    private record Attempt(InetAddress address, String name, long timeNs) {
        boolean isOf(InetAddress otherAddress, String otherName) {
            return address.equals(otherAddress) && name.equals(otherName);
        }
    }

    /** Measures the minute with a monotonic clock. */
    public LoginAttempts(LongSupplier clockNs) {
        this.clockNs = clockNs;
    }

    /** Counts an attempt; false if it is over a limit and must not be checked. */
    public boolean begin(InetAddress address, String name) {
        long nowNs = clockNs.getAsLong();
        synchronized (lock) {
            recent.removeIf(attempt -> nowNs - attempt.timeNs() >= WINDOW.toNanos());
            long ofName = recent.stream().filter(one -> one.isOf(address, name)).count();
            long ofAddress =
                    recent.stream().filter(one -> one.address().equals(address)).count();
            return ofName < MOST_PER_NAME
                    && ofAddress < MOST_PER_ADDRESS
                    && recent.size() < MOST
                    && recent.add(new Attempt(address, name, nowNs));
        }
    }

    /** Forgets the attempts for this name from this address. */
    public void succeeded(InetAddress address, String name) {
        synchronized (lock) {
            recent.removeIf(attempt -> attempt.isOf(address, name));
        }
    }
}
