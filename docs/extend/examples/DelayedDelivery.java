package io.gregor.testsupport.docs;

import io.gregor.api.records.FetchedRecords;
import io.gregor.api.records.FilteredRecord;
import io.gregor.api.records.FiltersRecords;
import io.gregor.api.records.RecordFilter;
import java.time.Instant;
import org.osgi.service.component.annotations.Component;

/**
 * Lets no consumer read a record before the time in its header {@code not-before}, in milliseconds since the epoch.
 *
 * <p>A partition keeps its order, so a record also holds back all later records. Retention does not wait for a record, and the lag counts that record.
 */
@Component
@FiltersRecords(filter_name = "delayed-delivery", topic = "delayed-*")
public final class DelayedDelivery implements RecordFilter {
    @Override
    public void filterRead(FetchedRecords records) {
        Instant now = Instant.now();
        for (FilteredRecord record : records) {
            record.header("not-before")
                    .filter(text -> text.matches("\\d{1,15}"))
                    .map(text -> Instant.ofEpochMilli(Long.parseLong(text)))
                    .filter(now::isBefore)
                    .ifPresent(until -> records.holdFrom(record, until));
        }
    }
}
