package io.gregor.console.internal.access;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * The one-time tokens of {@code console:open}, and the keys of sessions. Only their digests are kept, so the time of a
 * look-up tells nothing. Shared: any thread.
 */
public final class Sessions {

    static final Duration TOKEN_LIFE = Duration.ofMinutes(2);

    static final Duration SESSION_LIFE = Duration.ofHours(12);
    static final int MOST_PER_USER = 32;
    private static final int SECRET_BYTES = 32;

    private final LongSupplier clockNs;
    private final Object lock = new Object();

    @GuardedBy("lock")
    private final Map<String, Grant> tokens = new LinkedHashMap<>();

    @GuardedBy("lock")
    private final Map<String, Grant> sessions = new LinkedHashMap<>();

    private record Grant(User user, long endNs) {}

    /** Measures lifetimes with a monotonic clock. */
    public Sessions(LongSupplier clockNs) {
        this.clockNs = clockNs;
    }

    /** Returns a token that makes its first bearer the node's own user. */
    public String newToken() {
        synchronized (lock) {
            return add(tokens, User.owner(), TOKEN_LIFE);
        }
    }

    /** Uses a token up; empty if it is unknown, used or too old. */
    public Optional<User> redeem(String token) {
        synchronized (lock) {
            return Optional.ofNullable(tokens.remove(digest(token)))
                    .filter(isAlive())
                    .map(Grant::user);
        }
    }

    /** Begins a session and returns its key. A user with too many sessions loses the oldest. */
    public String open(User user) {
        synchronized (lock) {
            return add(sessions, user, SESSION_LIFE);
        }
    }

    /** The user of a session; empty if it is unknown or over. A session whose password is no longer in force ends. */
    public Optional<User> find(String key) {
        return current(digest(key));
    }

    /** Ends the sessions whose password is no longer in force, so that they do not return with it. */
    public void endOutdated() {
        List<String> digests;
        synchronized (lock) {
            digests = List.copyOf(sessions.keySet());
        }
        digests.forEach(this::current);
    }

    private Optional<User> current(String digest) {
        Grant found;
        synchronized (lock) {
            found = sessions.get(digest);
        }
        if (found != null && isAlive().test(found) && found.user().isCurrent().getAsBoolean()) {
            return Optional.of(found.user());
        }
        synchronized (lock) {
            sessions.remove(digest);
        }
        return Optional.empty();
    }

    /** Ends a session. */
    public void close(String key) {
        synchronized (lock) {
            sessions.remove(digest(key));
        }
    }

    private String add(Map<String, Grant> grants, User user, Duration life) {
        grants.values().removeIf(isAlive().negate());
        List<String> own = grants.entrySet().stream()
                .filter(grant -> grant.getValue().user().who().equals(user.who()))
                .map(Map.Entry::getKey)
                .toList();
        if (own.size() >= MOST_PER_USER) {
            grants.remove(own.get(0));
        }
        byte[] random = new byte[SECRET_BYTES];
        new SecureRandom().nextBytes(random);
        String secret = Base64.getUrlEncoder().withoutPadding().encodeToString(random);
        grants.put(digest(secret), new Grant(user, clockNs.getAsLong() + life.toNanos()));
        return secret;
    }

    private Predicate<Grant> isAlive() {
        long nowNs = clockNs.getAsLong();
        return grant -> grant.endNs() - nowNs > 0;
    }

    private static String digest(String secret) {
        try {
            return Base64.getEncoder()
                    .encodeToString(
                            MessageDigest.getInstance("SHA-256").digest(secret.getBytes(StandardCharsets.UTF_8)));
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException("every Java has algorithm=SHA-256", impossible);
        }
    }
}
