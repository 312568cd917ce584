package io.gregor.schemas.docs;

import io.gregor.api.records.FetchedRecords;
import io.gregor.api.records.FilteredRecord;
import io.gregor.api.records.FiltersRecords;
import io.gregor.api.records.RecordFilter;
import io.gregor.api.schemas.BadRecordException;
import io.gregor.api.schemas.Reading;
import io.gregor.api.schemas.TypedBatch;
import io.gregor.api.schemas.TypedRecords;
import io.gregor.api.schemas.UndecidedException;
import java.util.List;
import org.apache.kafka.common.protocol.Errors;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Reference;

/** Hides large orders from all users but audit. */
@FiltersRecords(filter_name = "large-orders", topic = "orders", filter_limit_ms = 25_000)
public class LargeOrders implements RecordFilter {
    private static final Reading LARGE =
            Reading.OF_TOPIC.withConditions(List.of("value.amount > 1000 && {user} != 'audit'"));

    private final TypedRecords typed;

    @Activate
    public LargeOrders(@Reference TypedRecords typed) {
        this.typed = typed;
    }

    @Override
    public void filterRead(FetchedRecords records) {
        String topic = records.partition().topic();
        TypedBatch batch = typed.open(LARGE, topic, records.context().principal(), records);
        records.suspend(batch.ready(), TypedBatch.WAIT, ready -> {
            for (FilteredRecord record : records) {
                try {
                    if (batch.typed(record).matches()) {
                        records.hide(record);
                    }
                } catch (BadRecordException unreadable) {
                    records.refuseFrom(record, Errors.TOPIC_AUTHORIZATION_FAILED, unreadable.reason());
                } catch (UndecidedException withoutSchema) {
                    records.refuseFrom(record, Errors.REPLICA_NOT_AVAILABLE, withoutSchema.getMessage());
                }
            }
        });
    }
}
