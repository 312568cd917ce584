import io.gregor.api.records.*;

/** Refuses the records without a key that producers send to the topic orders. */
@FiltersRecords(filter_name = "needs-key", topic = "orders")
public class NeedsKey implements RecordFilter {
    public void filterWrite(WrittenRecords records) {
        for (FilteredRecord record : records) {
            if (record.key() == null) records.refuse(record, "an order needs a key");
        }
    }
}
