package io.gregor.dispatch.internal.request;

import com.fasterxml.jackson.databind.JsonNode;
import io.gregor.internal.outcome.FilterRefusal;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.jspecify.annotations.Nullable;

/**
 * Data that few requests have: the bodies for the request log, the cost of record conversion, the topics that filters have
 * refused or closed, the time in filters, and the release of filtered records. Handed from thread to thread with the request.
 */
public final class RequestNotes {
    /** The pause that keeps a consumer from spinning, if that consumer gets no further. */
    static final long BACKOFF_MS = 200;

    public @Nullable JsonNode request;

    public @Nullable JsonNode response;

    @Nullable
    Runnable onCompleted;

    @Nullable
    Map<Errors, Integer> topicErrors;

    volatile @Nullable FilterTimes filterTimes;

    @Nullable
    FilterRefusal refusal;

    /** The request as it was before a filter refused all of its topics. */
    public @Nullable AbstractRequest refusedWhole;

    boolean isWatched;

    /** For a watched request: since when a callback waits for a handler thread, or 0, and how long earlier ones have. */
    long callbackQueuedNs;

    long callbackWaitNs;

    @Nullable
    AbstractResponse watchedResponse;

    private @Nullable Function<String, @Nullable String> closures;
    private @Nullable Instant heldUntil;
    private long conversionNs;
    private long temporaryMemoryBytes;

    void recordsConverted(long memoryBytes, long ns) {
        temporaryMemoryBytes = memoryBytes;
        conversionNs = ns;
    }

    /** Whether a watcher wants to know even its shortest calls of filters. */
    public boolean isWatched() {
        return isWatched;
    }

    public FilterTimes ensureFilterTimes() {
        FilterTimes times = filterTimes;
        if (times == null) {
            times = new FilterTimes();
            filterTimes = times;
        }
        return times;
    }

    public long conversionNs() {
        return conversionNs;
    }

    public long temporaryMemoryBytes() {
        return temporaryMemoryBytes;
    }

    /** Notes which filter has refused the request or a part of it. {@code emptied} is a partition whose batch the filter has dropped whole. */
    public void refusedBy(String filter, String check, @Nullable TopicPartition emptied) {
        Set<TopicPartition> partitions = refusal == null ? new HashSet<>() : refusal.emptied();
        if (emptied != null) {
            partitions.add(emptied);
        }
        refusal = new FilterRefusal(filter, check, partitions);
    }

    /** Notes that a filter holds a partition back until this time. */
    public void holdUntil(Instant until) {
        heldUntil = heldUntil == null || until.isBefore(heldUntil) ? until : heldUntil;
    }

    /** Returns how long a fetch without records should wait. A time in the past must not let the consumer spin. */
    long pauseMs() {
        long heldMs = heldUntil == null ? 0 : TimeUnit.MILLISECONDS.convert(Duration.between(Instant.now(), heldUntil));
        return heldMs <= 0 ? BACKOFF_MS : Math.max(heldMs, BACKOFF_MS / 10);
    }

    /** Counts a topic that the handler does not get to see. */
    public void topicRefused(Errors error) {
        if (topicErrors == null) {
            topicErrors = new EnumMap<>(Errors.class);
        }
        topicErrors.merge(error, 1, Integer::sum);
    }

    /** Has the handler refuse the partitions of these topics. */
    public void closeTopics(Predicate<String> topics, String reason) {
        Function<String, @Nullable String> earlier = closures == null ? topic -> null : closures;
        closures = topic -> topics.test(topic) ? reason : earlier.apply(topic);
    }

    public boolean hasClosedTopics() {
        return closures != null;
    }

    /** Why a topic is closed; null if it is not. */
    public @Nullable String closure(String topic) {
        return closures == null ? null : closures.apply(topic);
    }
}
