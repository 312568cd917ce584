package io.gregor.testsupport.docs;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gregor.api.records.FetchedRecords;
import io.gregor.api.records.FilteredRecord;
import io.gregor.api.records.FilteredRecords;
import io.gregor.api.records.FiltersRecords;
import io.gregor.api.records.RecordFilter;
import io.gregor.api.records.WrittenRecords;
import java.util.Optional;
import org.osgi.service.component.annotations.Component;

/** Marks each record with its producer, and shows a consumer only its own. */
@Component
@FiltersRecords(filter_name = "tenants", topic = "shared-*")
public final class Tenants implements RecordFilter {
    @Override
    public void filterWrite(WrittenRecords records) {
        for (FilteredRecord record : records) {
            if (record.header("tenant").isPresent()) {
                records.refuse(record, "the broker sets the header tenant");
            }
            record.addHeader("tenant", user(records).getBytes(UTF_8));
        }
    }

    @Override
    public void filterRead(FetchedRecords records) {
        for (FilteredRecord record : records) {
            if (!record.header("tenant").equals(Optional.of(user(records)))) {
                records.hide(record);
            }
        }
    }

    private static String user(FilteredRecords records) {
        return records.context().principal().getName();
    }
}
