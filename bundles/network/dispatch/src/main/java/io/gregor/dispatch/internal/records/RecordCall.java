package io.gregor.dispatch.internal.records;

import io.gregor.api.records.FetchedRecords;
import io.gregor.api.records.RecordFilter;
import io.gregor.api.records.WrittenRecords;
import io.gregor.dispatch.internal.batch.DecodedBatches;
import io.gregor.dispatch.internal.batch.RecordsView;
import io.gregor.dispatch.internal.filter.BoundFilter;
import io.gregor.dispatch.internal.filter.FilterLeaderships;
import java.util.Objects;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the methods of a record filter that see one partition, and calls those methods. Immutable.
 *
 * @param unreadable why the batch cannot be decoded; null if it can
 */
record RecordCall(
        RequestRecordFilters filters,
        BoundFilter filter,
        RecordFilter service,
        RecordsView view,
        DecodedBatches records,
        @Nullable ApiException unreadable)
        implements Runnable {
    @Override
    public void run() {
        FilterLeaderships leaderships = filter.leaderships();
        if (leaderships != null) {
            leaderships.beforeRecords(service, filters.topics(), filters.registry());
        }
        if (unreadable == null && filters.isWrite()) {
            service.filterWrite(view);
        } else if (unreadable == null) {
            service.filterRead(view);
        } else if (!passesUnread()) {
            view.refuse(Errors.forException(unreadable), String.valueOf(unreadable.getMessage()));
            if (!filters.isWrite()) { // a Fetch response has no field for the reason
                filter.circuitBreaker()
                        .log(
                                filters.request().apiKey(),
                                "a stored batch of partition=" + view.partition() + " cannot be decoded: "
                                        + unreadable.getMessage());
            }
        }
    }

    private boolean passesUnread() {
        int count = Math.max(0, Objects.requireNonNullElse(records.firstBatch().countOrNull(), 0));
        return filters.isWrite()
                ? service.passesUnread((WrittenRecords) view, count)
                : service.passesUnread((FetchedRecords) view, count);
    }
}
