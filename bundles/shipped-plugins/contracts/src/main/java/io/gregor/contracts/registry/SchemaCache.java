package io.gregor.contracts.registry;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.gregor.contracts.format.CompiledSchema;
import io.gregor.contracts.registry.RegistryClient.Found;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * The schemas of a registry by id. An id never changes its meaning, so a known one needs the registry no more. Producers
 * can invent ids, so each subject has only a few look-ups at a time, and misses push out no schema. Shared: any thread.
 */
public final class SchemaCache {
    static final long MISS_MS = 2_000;
    static final int LOOK_UPS_PER_SUBJECT = 32;
    private static final long KEPT_CHARS = 4 << 20;
    private static final int CHARS_PER_ENTRY = 1_000;

    private final Function<SchemaId, CompletableFuture<Optional<Found>>> registry;
    private final LongSupplier clockMs;
    private final Cache<SchemaId, Found> known = CacheBuilder.newBuilder()
            .concurrencyLevel(1)
            .maximumWeight(KEPT_CHARS)
            .weigher((SchemaId id, Found found) -> CHARS_PER_ENTRY + found.chars())
            .build();

    /** Those that run, and recent ones without a schema. */
    @GuardedBy("this")
    private final Map<SchemaId, LookUp> lookUps = new HashMap<>();

    private record LookUp(long beganMs, CompletableFuture<CompiledSchema> result) {}

    /** The registry's function must not block. */
    public SchemaCache(Function<SchemaId, CompletableFuture<Optional<Found>>> registry, LongSupplier clockMs) {
        this.registry = registry;
        this.clockMs = clockMs;
    }

    /** For an id that the subject lacks, a schema that nothing fits. Fails while the registry cannot tell. */
    public CompletableFuture<CompiledSchema> find(SchemaId id) {
        Found found = known.getIfPresent(id);
        return found == null ? lookUp(id) : CompletableFuture.completedFuture(found.schema());
    }

    private synchronized CompletableFuture<CompiledSchema> lookUp(SchemaId id) {
        long nowMs = clockMs.getAsLong();
        lookUps.values().removeIf(one -> one.result().isDone() && nowMs - one.beganMs() > MISS_MS);
        if (!lookUps.containsKey(id)
                && lookUps.keySet().stream()
                                .filter(other -> other.subject().equals(id.subject()))
                                .count()
                        >= LOOK_UPS_PER_SUBJECT) {
            return CompletableFuture.failedFuture(
                    new IllegalArgumentException("producers name too many unknown schemas: subject=" + id.subject()));
        }
        return lookUps.computeIfAbsent(
                        id,
                        first -> new LookUp(nowMs, registry.apply(id).thenApply(found -> {
                            found.ifPresent(one -> known.put(id, one));
                            return found.map(Found::schema).orElseGet(id::foreign);
                        })))
                .result();
    }
}
