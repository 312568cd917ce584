import io.gregor.api.metrics.PluginMetrics;
import io.gregor.api.records.FilteredRecord;
import io.gregor.api.records.FiltersRecords;
import io.gregor.api.records.RecordFilter;
import io.gregor.api.records.WrittenRecords;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Counts the records of each principal, and fails on a record without a key. */
@Component
@FiltersRecords(filter_name = "signer", topic = "signed")
public class Signer implements RecordFilter {
    private final PluginMetrics.Counter signed;

    @Activate
    public Signer(@Reference PluginMetrics metrics) {
        signed = metrics.counter("signed_records", "user");
    }

    @Override
    public void filterWrite(WrittenRecords records) {
        for (FilteredRecord record : records) {
            if (record.key() == null) {
                throw new IllegalStateException("nothing to sign");
            }
            signed.increment(records.context().principal.getName());
        }
    }
}
