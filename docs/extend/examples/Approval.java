package io.gregor.testsupport.docs;

import io.gregor.api.records.FiltersRecords;
import io.gregor.api.records.RecordFilter;
import io.gregor.api.records.WrittenRecords;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.protocol.Errors;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Asks a service whether a topic may be written. */
@Component
@FiltersRecords(filter_name = "approval", topic = "*")
public final class Approval implements RecordFilter {
    /** A service of another bundle, or a client of a remote one. */
    public interface Approvals {
        CompletionStage<Boolean> ask(String topic);
    }

    @Reference
    Approvals approvals;

    @Override
    public void filterWrite(WrittenRecords records) {
        records.suspend(approvals.ask(records.partition().topic()), Duration.ofSeconds(2), isApproved -> {
            if (!isApproved) {
                records.refuse(Errors.POLICY_VIOLATION, "not approved");
            }
        });
    }
}
