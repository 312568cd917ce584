package io.gregor.dispatch.internal.settings;

import io.gregor.api.FilteredRequest;
import io.gregor.api.FilteredResponse;
import io.gregor.api.RequestFilter;
import io.gregor.api.records.FetchedRecords;
import io.gregor.api.records.RecordFilter;
import io.gregor.api.records.WrittenRecords;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.TopicPartition;

/** The two interfaces of filters. Each has a method for the way from the client, and one for the way back. */
public enum FilterKind {
    REQUESTS,
    RECORDS;

    public boolean seesRequests(Object filter) {
        return this == REQUESTS
                ? overrides(filter, "filterRequest", FilteredRequest.class)
                : overrides(filter, "filterWrite", WrittenRecords.class);
    }

    public boolean seesResponses(Object filter) {
        return this == REQUESTS
                ? overrides(filter, "filterResponse", FilteredResponse.class)
                : overrides(filter, "filterRead", FetchedRecords.class);
    }

    /** Whether a record filter wants to know the leaderships of its partitions. */
    public boolean seesLeaderships(Object filter) {
        return this == RECORDS && overrides(filter, "leadershipChanged", TopicPartition.class, boolean.class);
    }

    /** The defaults of its annotation. */
    FilterBudget defaults() {
        long limitNs = TimeUnit.SECONDS.toNanos(5);
        Duration window = Duration.ofMinutes(1);
        return this == REQUESTS
                ? new FilterBudget(
                        TimeUnit.MILLISECONDS.toNanos(100), limitNs, 16L << 20, 5, window, Duration.ofSeconds(30))
                : new FilterBudget(TimeUnit.SECONDS.toNanos(1), limitNs, 1L << 30, 5, window, Duration.ofSeconds(5));
    }

    /** Assumes so if reflection fails. */
    private static boolean overrides(Object filter, String method, Class<?>... parameters) {
        try {
            Class<?> declaring = filter.getClass().getMethod(method, parameters).getDeclaringClass();
            return declaring != RequestFilter.class && declaring != RecordFilter.class;
        } catch (NoSuchMethodException | LinkageError unknown) {
            return true;
        }
    }
}
