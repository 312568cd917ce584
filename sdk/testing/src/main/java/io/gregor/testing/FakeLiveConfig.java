package io.gregor.testing;

import io.gregor.internal.change.LiveConfig;
import io.gregor.internal.node.NodeConfig;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.requests.ApiError;

/**
 * A fake dynamic configuration. It accepts every change, unless the test makes it refuse or wait. Owned by the test's
 * thread.
 */
public final class FakeLiveConfig implements LiveConfig {
    private final Map<Scope, Map<String, String>> stored = new EnumMap<>(Scope.class);
    private final Map<String, String> notApplied = new HashMap<>();
    private final List<Proposal> proposals = new ArrayList<>();
    private CompletableFuture<Void> turn = CompletableFuture.completedFuture(null);
    private ApiError refusal = ApiError.NONE;
    private NodeConfig current;
    private Map<String, String> tried = Map.of();

    /** Starts with these effective values and no stored ones. */
    public FakeLiveConfig(NodeConfig current) {
        this.current = current;
    }

    /** Sets the values that are in effect. */
    public void current(NodeConfig now) {
        current = now;
    }

    /** Adds a stored value. */
    public void stored(Scope scope, String key, String value) {
        stored.computeIfAbsent(scope, of -> new HashMap<>()).put(key, value);
    }

    /** Marks a stored value as not applied. */
    public void notApplied(String key, String reason) {
        notApplied.put(key, reason);
    }

    /** Refuses all further changes with this error. */
    public void refuse(ApiError reason) {
        refusal = reason;
    }

    /** Delays all further changes until the future completes. */
    public void waitFor(CompletableFuture<Void> end) {
        turn = end;
    }

    /** The proposed changes, oldest first. */
    public List<Proposal> proposals() {
        return proposals;
    }

    @Override
    public NodeConfig current() {
        return current;
    }

    @Override
    public Map<String, String> stored(Scope scope) {
        return Map.copyOf(stored.getOrDefault(scope, Map.of()));
    }

    @Override
    public Map<String, String> notApplied() {
        return Map.copyOf(notApplied);
    }

    @Override
    public CompletableFuture<Outcome> change(Proposal proposal, Store store) {
        proposals.add(proposal);
        return turn.thenCompose(
                        begun -> refusal.isFailure() ? CompletableFuture.completedFuture(refusal) : store.store())
                .thenApply(error -> new Outcome(error, 1, new CompletableFuture<>()));
    }

    @Override
    public CompletableFuture<Outcome> change(Proposal proposal) {
        return change(proposal, () -> CompletableFuture.completedFuture(ApiError.NONE));
    }

    @Override
    public CompletableFuture<Map<String, String>> tryDefaults(Map<String, String> values) {
        tried = Map.copyOf(values);
        return CompletableFuture.completedFuture(notApplied());
    }

    @Override
    public Map<String, String> triedDefaults() {
        return tried;
    }

    @Override
    public List<JournalEntry> journal() {
        throw Fake.unexpected("journal");
    }

    @Override
    public CompletableFuture<Outcome> undo(
            long number, String who, String source, boolean isDryRun, Map<String, String> notes) {
        throw Fake.unexpected("undo");
    }
}
