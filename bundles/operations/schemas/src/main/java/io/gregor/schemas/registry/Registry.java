package io.gregor.schemas.registry;

import com.google.common.cache.CacheBuilder;
import io.gregor.schemas.format.Shapes;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.config.types.Password;
import org.apache.kafka.common.utils.Time;

/** The registry that a node's settings name at present, with what it has told. Shared: any thread. */
public final class Registry {
    private static final int KEPT_LOSSES = 10_000;

    private final Executor executor;
    private volatile State state;
    private volatile boolean hasFailed;

    private record State(
            List<String> urls,
            RegistryClient client,
            SchemaCache schemas,
            Map<Loss, CompletableFuture<Boolean>> losses) {}

    private record Loss(SchemaId id, String message, List<String> names, Set<String> accepted) {}

    /** Has no address until it is given one. */
    public Registry(Executor executor) {
        this.executor = executor;
        this.state = newState(new RegistryConfig(List.of(), new Password(""), null));
    }

    private State newState(RegistryConfig config) {
        return new State(
                config.urls(),
                new RegistryClient(config, executor),
                new SchemaCache(
                        id -> state.client().find(id),
                        Time.SYSTEM::hiResClockMs,
                        CompletableFuture.delayedExecutor(SchemaCache.RETRY_MS, TimeUnit.MILLISECONDS, executor)),
                CacheBuilder.newBuilder()
                        .maximumSize(KEPT_LOSSES)
                        .<Loss, CompletableFuture<Boolean>>build()
                        .asMap());
    }

    /** A new password or a further address keeps the known schemas. One thread at a time. */
    public void use(RegistryConfig config) {
        hasFailed = false;
        State last = state;
        state = Collections.disjoint(last.urls(), config.urls())
                ? newState(config)
                : new State(config.urls(), new RegistryClient(config, executor), last.schemas(), last.losses());
    }

    /** Makes records with an id wait, because the settings name a registry that cannot be used. */
    public void fail() {
        hasFailed = true;
    }

    public boolean isConfigured() {
        return hasFailed || !state.urls().isEmpty();
    }

    public RegistryClient client() {
        return state.client();
    }

    public SchemaCache schemas() {
        return state.schemas();
    }

    /**
     * Whether an earlier version had a field that this schema lacks. A failure is told once, and then asked again.
     *
     * @param message of Protobuf, or empty
     * @param accepted the ids of versions that were allowed to lose it
     */
    public CompletableFuture<Boolean> hasLost(SchemaId id, String message, List<String> names, Set<String> accepted) {
        State now = state;
        Loss loss = new Loss(id, message, names, accepted);
        CompletableFuture<Boolean> known = now.losses().computeIfAbsent(loss, first -> now.client()
                .anyEarlier(
                        id,
                        accepted,
                        earlier -> Shapes.declares(earlier.sibling(message).shape(), names)));
        if (known.isCompletedExceptionally()) {
            now.losses().remove(loss, known);
        }
        return known;
    }
}
