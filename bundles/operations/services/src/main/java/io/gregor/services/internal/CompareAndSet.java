package io.gregor.services.internal;

import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.InvalidUpdateVersionException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * One compare-and-set on a state. Owned by the loop.
 *
 * <p>This node compares the value in its copy, and the leader stores the new one only if no record beyond that copy has the
 * key. If either check fails, the copy catches up, and this node compares again. The leader also refuses the retry of a
 * write whose response was lost, so the record carries an id, by which the copy recognizes it.
 */
final class CompareAndSet {
    private final Parts parts;
    private final StateCopy copy;
    private final String key;
    private final @Nullable String expected;
    private final @Nullable String value;
    private final String id = Uuid.randomUuid().toString();
    private final long sinceMs;

    CompareAndSet(Parts parts, StateCopy copy, String key, @Nullable String expected, @Nullable String value) {
        this.parts = parts;
        this.copy = copy;
        this.key = key;
        this.expected = expected;
        this.value = value;
        this.sinceMs = parts.nowMs();
    }

    CompletableFuture<Boolean> run() {
        copy.awaitedIds.add(id);
        return attempt(false).whenComplete((isSet, fault) -> copy.awaitedIds.remove(id));
    }

    private CompletableFuture<Boolean> attempt(boolean hasCaughtUp) {
        return copy.load().thenCompose(entries -> {
            if (!copy.awaitedIds.contains(id)) {
                return CompletableFuture.completedFuture(true);
            }
            if (!Objects.equals(entries.get(key), expected)) {
                return hasCaughtUp ? CompletableFuture.completedFuture(false) : again();
            }
            if (hasCaughtUp && parts.nowMs() - sinceMs >= Parts.TIMEOUT_MS) {
                throw new TimeoutException(
                        "a compare-and-set has met other writes for timeoutMs=" + Parts.TIMEOUT_MS + "; try again");
            }
            return copy.writeIfUnchanged(key, value, id)
                    .thenApply(stored -> true)
                    .exceptionallyCompose(fault -> refused(Errors.maybeUnwrapException(fault)));
        });
    }

    private CompletableFuture<Boolean> refused(Throwable fault) {
        if (fault instanceof UnsupportedVersionException unsupported) {
            // The leader before this one may have stored the record, without its response arriving.
            return copy.catchUp().thenApply(read -> {
                if (copy.awaitedIds.contains(id)) {
                    throw unsupported;
                }
                return true;
            });
        }
        return fault instanceof InvalidUpdateVersionException ? again() : CompletableFuture.failedFuture(fault);
    }

    private CompletableFuture<Boolean> again() {
        return copy.catchUp().thenCompose(read -> attempt(true));
    }
}
