package io.gregor.engine.coordinator;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * What each client holds in a coordinator. A record does not say who has caused it, so a client claims a new name
 * before its request goes on, and owns it from its first record. A loaded name has no owner. Shared: any thread.
 */
public final class NameOwners {
    private static final int MAX_CLAIMS = 10_000;
    private static final int MAX_CLIENTS = 10_000;
    private static final String OTHERS = "the rest of the clients";

    /** By the hash of the name. A request that fails leaves its claim, so the oldest makes room. */
    @GuardedBy("this")
    private final Map<Long, String> claims = new LinkedHashMap<>();

    @GuardedBy("this")
    private final Map<String, Owner> owners = new HashMap<>();

    /** A client while it has names. Shared: any thread; the lock of {@link NameOwners} guards their number. */
    static final class Owner {
        private final String client;
        private final AtomicLong bytes = new AtomicLong();
        private int names;

        private Owner(String client) {
            this.client = client;
        }

        void add(long change) {
            bytes.addAndGet(change);
        }
    }

    NameOwners() {}

    /** Notes who asks for a name that the coordinator does not have. */
    public synchronized void claim(String name, String client) {
        claims.put(ShardLedger.hash(name), client);
        if (claims.size() > MAX_CLAIMS) {
            claims.remove(claims.keySet().iterator().next());
        }
    }

    /** The estimate for the names that a client has created, and that still exist. */
    public synchronized long bytesOf(String client) {
        Owner owner = owners.get(accountOf(client));
        return owner == null ? 0 : owner.bytes.get();
    }

    /** The client that holds most. */
    public synchronized Optional<String> largest() {
        return owners.values().stream()
                .max(Comparator.comparingLong(owner -> owner.bytes.get()))
                .map(owner -> owner.client);
    }

    @GuardedBy("this")
    private String accountOf(String client) {
        return owners.size() < MAX_CLIENTS || owners.containsKey(client) ? client : OTHERS;
    }

    /** The owner of a name that gets its first record; null if nobody has claimed it. */
    synchronized @Nullable Owner take(Long nameHash) {
        String client = claims.remove(nameHash);
        if (client == null) {
            return null;
        }
        Owner owner = owners.computeIfAbsent(accountOf(client), Owner::new);
        owner.names++;
        return owner;
    }

    /** Takes a name from its owner. */
    synchronized void release(Owner owner) {
        if (--owner.names == 0) {
            owners.remove(owner.client);
        }
    }
}
