package io.gregor.schemas.registry;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The schemas of a registry by id. An id never changes its meaning, so a known one needs the registry no more. Producers
 * can invent ids, so each subject has only a few look-ups at a time, and misses push out no schema. Shared: any thread.
 */
public final class SchemaCache {
    static final long MISS_MS = 2_000;
    static final int LOOK_UPS_PER_SUBJECT = 32;

    /** A replica of the registry may not know a new id yet, so the first miss is asked again so often. */
    static final int RETRIES = 6;

    static final long RETRY_MS = 500;

    private static final int CHARS_PER_ENTRY = 1_000;
    private static final int MAX_MISSES = 10_000;

    private final Function<SchemaId, CompletableFuture<Optional<Registered>>> registry;
    private final LongSupplier clockMs;
    private final Executor afterRetryPause;
    private final Cache<SchemaId, Registered> known = CacheBuilder.newBuilder()
            .concurrencyLevel(1)
            .maximumWeight(Math.max(4 << 20, Runtime.getRuntime().maxMemory() / 100))
            .weigher((SchemaId id, Registered found) -> CHARS_PER_ENTRY + found.chars())
            .build();

    /** The ids that have had their retries. */
    private final Set<SchemaId> missed = Collections.newSetFromMap(CacheBuilder.newBuilder()
            .maximumSize(MAX_MISSES)
            .<SchemaId, Boolean>build()
            .asMap());

    /** Those that run, and recent ones without a schema. */
    @GuardedBy("this")
    private final Map<SchemaId, LookUp> lookUps = new HashMap<>();

    private record LookUp(CompletableFuture<Optional<Registered>> result, CompletableFuture<Long> endMs) {}

    /** The registry's function must not block. The executor runs each task {@link #RETRY_MS} later. */
    SchemaCache(
            Function<SchemaId, CompletableFuture<Optional<Registered>>> registry,
            LongSupplier clockMs,
            Executor afterRetryPause) {
        this.registry = registry;
        this.clockMs = clockMs;
        this.afterRetryPause = afterRetryPause;
    }

    /** Null if the registry must be asked. */
    public @Nullable Registered known(SchemaId id) {
        return known.getIfPresent(id);
    }

    /** Empty if the registry has no such schema. Fails as {@link RegistryClient} does. */
    public CompletableFuture<Optional<Registered>> find(SchemaId id) {
        Registered found = known(id);
        return found == null ? lookUp(id) : CompletableFuture.completedFuture(Optional.of(found));
    }

    private synchronized CompletableFuture<Optional<Registered>> lookUp(SchemaId id) {
        long nowMs = clockMs.getAsLong();
        lookUps.values().removeIf(one -> nowMs - one.endMs().getNow(nowMs) > MISS_MS);
        LookUp running = lookUps.get(id);
        if (running != null) {
            return running.result();
        }
        long alike = lookUps.entrySet().stream()
                .filter(other -> other.getKey().subjects().equals(id.subjects()) && known(other.getKey()) == null)
                .count();
        if (alike >= LOOK_UPS_PER_SUBJECT) {
            String message = "records name too many unknown schemas";
            return CompletableFuture.failedFuture(new UncheckedIOException(message, new IOException(message)));
        }
        CompletableFuture<Optional<Registered>> result = ask(id, missed.contains(id) ? 0 : RETRIES);
        lookUps.put(id, new LookUp(result, result.handle((found, fault) -> clockMs.getAsLong())));
        return result;
    }

    private CompletableFuture<Optional<Registered>> ask(SchemaId id, int retries) {
        return registry.apply(id).thenCompose(found -> {
            if (found.isEmpty() && retries > 0) {
                return CompletableFuture.runAsync(() -> {}, afterRetryPause).thenCompose(later -> ask(id, retries - 1));
            }
            found.ifPresentOrElse(one -> known.put(id, one), () -> missed.add(id));
            return CompletableFuture.completedFuture(found);
        });
    }
}
