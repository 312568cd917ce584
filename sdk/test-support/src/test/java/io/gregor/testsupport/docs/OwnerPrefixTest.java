package io.gregor.testsupport.docs;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gregor.api.records.FetchedRecords;
import io.gregor.api.records.FilteredRecord;
import io.gregor.api.records.RecordFilter;
import io.gregor.testing.FakeFetchedRecords;
import io.gregor.testing.RecordFilterContract;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests a record filter that shows each user the values that begin with the user's name. */
class OwnerPrefixTest extends RecordFilterContract {
    @Override
    protected RecordFilter filter() {
        return new RecordFilter() {
            @Override
            public void filterRead(FetchedRecords records) {
                String prefix = records.context().principal.getName() + ":";
                for (FilteredRecord record : records) {
                    if (record.value() != null
                            && !UTF_8.decode(record.value()).toString().startsWith(prefix)) {
                        records.hide(record);
                    }
                }
            }
        };
    }

    @Override
    protected List<FakeFetchedRecords> reads() {
        return List.of(FakeFetchedRecords.of("orders", "alice:1"));
    }

    @Test
    void hidesTheRecordsOfOthers() {
        var records = FakeFetchedRecords.of("orders", "alice:1", "bob:2").user("bob");
        filter().filterRead(records);
        assertEquals(List.of("bob:2"), records.values());
    }
}
