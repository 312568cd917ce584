package io.gregor.authorization;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.gregor.internal.outcome.UsedRights;
import io.gregor.internal.outcome.UsedRights.Memory;
import io.gregor.internal.outcome.UsedRights.Use;
import java.net.InetAddress;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.utils.Time;
import org.jspecify.annotations.Nullable;

/**
 * Remembers which rights each principal has used, so that ACLs can be proposed, and a change can name the principals that it would cut
 * off. A full memory keeps its old entries, so that no flood pushes a nightly job out. Shared: any thread; a known right costs
 * neither a lock nor an allocation.
 */
final class RoleUses {

    static final int MOST = 20_000;

    /** The most resources for one operation of one principal on one type of resource. Any more share one use, with their common prefix. */
    static final int MOST_OF_ONE = 1_000;

    /** The most hosts that one right keeps apart. */
    static final int MOST_HOSTS = 32;

    /** A use writes its time only this often, so that the handler threads do not contend for the fields. */
    private static final long STEP_MS = 1_000;

    private static final long SWEEP_MS = TimeUnit.HOURS.toMillis(1);
    private static final int MOST_LETTERS = 500;

    /** The key of the use that the further resources share. */
    private static final String FURTHER_NAMES = "\0";

    private static final int TYPES = ResourceType.values().length;
    private static final int RIGHTS = TYPES * AclOperation.values().length;

    private final Time time;
    private final Runnable onChange;

    /** By the name of the principal, then by {@link #index}, and then by the name of the resource. A right has an entry for each host. */
    private final Map<String, AtomicReferenceArray<Map<String, List<Entry>>>> principals = new ConcurrentHashMap<>();

    @GuardedBy("this")
    private int rightCount;

    /** The entries beside the first of each right. They have a bound of their own, so that changing hosts cannot push a right out. */
    @GuardedBy("this")
    private int furtherCount;

    private volatile boolean isFull;
    private volatile long sinceMs;
    private volatile long fullMs;
    private volatile long sweptMs;

    /** The use of one right from one host. It has the principal as text, because a plugin's class for the principal must not be kept. */
    private static final class Entry {
        final Use first;
        final InetAddress address;
        volatile long lastMs;

        /** What the names of the further resources begin with; null in the entry of one resource. */
        volatile @Nullable String prefix;

        Entry(Use first, boolean isOfFurtherNames) {
            this.first = first;
            prefix = isOfFurtherNames ? first.name().replaceFirst("\\*\\z", "") : null;
            address = first.host();
            lastMs = first.lastMs();
        }

        Use use() {
            String name = prefix == null ? first.name() : prefix + Use.MORE;
            return new Use(
                    first.principal(), first.operation(), first.type(), name, first.address(), first.firstMs(), lastMs);
        }

        boolean covers(String name) {
            String shared = prefix;
            return shared == null || name.startsWith(shared);
        }

        /** Shortens the prefix until the prefix covers this use too. */
        void widen(Use use) {
            for (String shared = prefix; shared != null && !use.name().startsWith(shared); shared = prefix) {
                prefix = shared.substring(0, shared.length() - 1);
            }
            lastMs = Math.max(lastMs, use.lastMs());
        }
    }

    /** {@code onChange} runs when there is something new to store, and must not block. */
    RoleUses(Time time, Runnable onChange) {
        this.time = time;
        this.onChange = onChange;
        sweptMs = time.milliseconds();
    }

    /** Notes one use of a right. */
    void note(RequestContext who, AclOperation operation, ResourceType type, @Nullable String name) {
        if (name == null) {
            return;
        }
        long nowMs = time.milliseconds();
        if (sinceMs == 0) {
            sinceMs = nowMs;
        }
        if (nowMs - sweptMs >= SWEEP_MS) {
            sweep(nowMs);
        }
        AtomicReferenceArray<Map<String, List<Entry>>> rights = principals.get(who.principal.getName());
        Map<String, List<Entry>> named = rights == null ? null : rights.get(index(operation, type));
        List<Entry> hosts = named == null ? null : named.get(keyIn(named, name));
        Entry entry = hosts == null ? null : find(hosts, who.clientAddress);
        if (entry != null && entry.covers(name)) {
            if (nowMs - entry.lastMs >= STEP_MS) {
                entry.lastMs = nowMs;
            }
        } else if (hosts == null && isFull) {
            fullMs = nowMs;
        } else {
            String principal = who.principal.getPrincipalType() + ":" + who.principal.getName();
            add(new Use(principal, operation, type, name, who.clientAddress.getHostAddress(), nowMs, nowMs));
        }
    }

    private static String keyIn(Map<String, List<Entry>> named, String name) {
        return named.size() < MOST_OF_ONE || named.containsKey(name) || name.equals(Use.MORE) ? name : FURTHER_NAMES;
    }

    /** The entry for the further hosts is the last of its list. The loop has an index, because an iterator could allocate. */
    private static @Nullable Entry find(List<Entry> hosts, InetAddress address) {
        for (int i = 0; i < hosts.size(); i++) {
            Entry entry = hosts.get(i);
            if (entry.address.equals(address) || entry.address.isAnyLocalAddress()) {
                return entry;
            }
        }
        return null;
    }

    private static int index(AclOperation operation, ResourceType type) {
        return operation.code() * TYPES + type.code();
    }

    private synchronized void add(Use use) {
        String principal = use.principal().substring(use.principal().indexOf(':') + 1);
        int index = index(use.operation(), use.type());
        Map<String, List<Entry>> named = Optional.ofNullable(principals.get(principal))
                .map(rights -> rights.get(index))
                .orElseGet(ConcurrentHashMap::new);
        String key = keyIn(named, use.name());
        boolean isOfFurtherNames = key.equals(FURTHER_NAMES);
        List<Entry> hosts = named.getOrDefault(key, List.of());
        Entry known = find(hosts, use.host());
        if (principal.length() + use.name().length() > MOST_LETTERS || (hosts.isEmpty() && isFull)) {
            fullMs = time.milliseconds();
            return;
        }
        if (known != null) {
            known.widen(use);
        } else if (hosts.isEmpty()) {
            named.put(key, List.of(new Entry(use, isOfFurtherNames)));
            principals
                    .computeIfAbsent(principal, _ -> new AtomicReferenceArray<>(RIGHTS))
                    .set(index, named);
            isFull = ++rightCount >= MOST;
        } else {
            boolean hasRoom = hosts.size() < MOST_HOSTS && furtherCount < MOST;
            Entry entry = new Entry(hasRoom ? use : use.fromFurtherHosts(), isOfFurtherNames);
            named.put(key, Stream.concat(hosts.stream(), Stream.of(entry)).toList());
            furtherCount++;
        }
        onChange.run();
    }

    private synchronized void sweep(long nowMs) {
        sweptMs = nowMs;
        resources().forEach(named -> {
            named.replaceAll((_, hosts) -> hosts.stream()
                    .filter(entry -> nowMs - entry.lastMs <= UsedRights.KEPT_MS)
                    .toList());
            named.values().removeIf(List::isEmpty);
        });
        principals.values().removeIf(rights -> resources(rights).allMatch(Map::isEmpty));
        rightCount = resources().mapToInt(Map::size).sum();
        furtherCount = memory().uses().size() - rightCount;
        isFull = rightCount >= MOST;
    }

    private Stream<Map<String, List<Entry>>> resources() {
        return principals.values().stream().flatMap(RoleUses::resources);
    }

    private static Stream<Map<String, List<Entry>>> resources(AtomicReferenceArray<Map<String, List<Entry>>> rights) {
        return IntStream.range(0, RIGHTS).mapToObj(rights::get).filter(Objects::nonNull);
    }

    /** Adds what an earlier run of the node has remembered. */
    void restore(Memory earlier) {
        // The further names come last, so that they take the place of no single name.
        earlier.uses().stream()
                .sorted(Comparator.comparing(use -> use.name().endsWith(Use.MORE)))
                .forEach(this::add);
        sinceMs = earlier.sinceMs() == 0 ? sinceMs : earlier.sinceMs();
        fullMs = Math.max(fullMs, earlier.fullMs());
        sweep(time.milliseconds());
    }

    /** Notes that the node serves openly from now on, so that the time without notes is not counted as watched. */
    void pause() {
        sinceMs = 0;
        onChange.run();
    }

    Memory memory() {
        return new Memory(
                sinceMs,
                fullMs,
                resources()
                        .flatMap(named -> named.values().stream())
                        .flatMap(List::stream)
                        .map(Entry::use)
                        .toList());
    }
}
