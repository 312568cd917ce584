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
    private final Map<Long, Claim> claims = new LinkedHashMap<>();

    @GuardedBy("this")
    private final Map<String, Owner> owners = new HashMap<>();

    private final AtomicLong ownedBytes = new AtomicLong();

    private record Claim(String client, String clientId) {}

    /**
     * What a client holds. Immutable.
     *
     * @param clientId the one with which it has created its latest name
     */
    public record Holding(String client, String clientId, long bytes) {}

    /** A client while it has names. Shared: any thread; the lock of {@link NameOwners} guards what is not final. */
    static final class Owner {
        private final String client;
        private final AtomicLong bytes = new AtomicLong();
        private final AtomicLong ofAll;
        private String clientId = "";
        private int names;

        private Owner(String client, AtomicLong ofAll) {
            this.client = client;
            this.ofAll = ofAll;
        }

        void add(long change) {
            bytes.addAndGet(change);
            ofAll.addAndGet(change);
        }
    }

    NameOwners() {}

    /** Notes who asks for a name that the coordinator does not have. */
    public synchronized void claim(String name, String client, String clientId) {
        claims.put(ShardLedger.hash(name), new Claim(client, clientId));
        if (claims.size() > MAX_CLAIMS) {
            claims.remove(claims.keySet().iterator().next());
        }
    }

    /** The estimate for the names that a client has created, and that still exist. */
    public synchronized long bytesOf(String client) {
        Owner owner = owners.get(accountOf(client));
        return owner == null ? 0 : owner.bytes.get();
    }

    /** The estimate for all names that have an owner. It takes no lock. */
    public long bytes() {
        return ownedBytes.get();
    }

    /** The client that holds most. */
    public synchronized Optional<Holding> largest() {
        return owners.values().stream()
                .max(Comparator.comparingLong(owner -> owner.bytes.get()))
                .map(owner -> new Holding(owner.client, owner.clientId, owner.bytes.get()));
    }

    @GuardedBy("this")
    private String accountOf(String client) {
        return owners.size() < MAX_CLIENTS || owners.containsKey(client) ? client : OTHERS;
    }

    /** The owner of a name that gets its first record; null if nobody has claimed it. */
    synchronized @Nullable Owner take(Long nameHash) {
        Claim claim = claims.remove(nameHash);
        if (claim == null) {
            return null;
        }
        Owner owner = owners.computeIfAbsent(accountOf(claim.client()), client -> new Owner(client, ownedBytes));
        owner.clientId = claim.clientId();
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
