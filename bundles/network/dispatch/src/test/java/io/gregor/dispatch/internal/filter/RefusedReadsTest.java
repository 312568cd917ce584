package io.gregor.dispatch.internal.filter;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.api.records.FetchedRecords;
import io.gregor.api.records.RecordFilter;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

class RefusedReadsTest extends RecordFiltersFixture {
    @Test
    void aLaterFilterSeesAndChangesOnlyTheRecordsBefore() {
        List<Long> seen = new ArrayList<>();
        onRead("a", "closed", records -> {
            refuseFrom(records, 1);
            append(records, "1");
        });
        onRead("b", "closed", records -> {
            records.forEach(record -> seen.add(record.offset()));
            append(records, "2");
        });

        assertThat(read("t")).containsExactly("a12");
        assertThat(seen).containsExactly(0L);
    }

    @Test
    void aLaterFilterMayStopEarlier() {
        onRead("a", "closed", records -> refuseFrom(records, 1));
        onRead("b", "closed", records -> refuseFrom(records, 0));

        assertThat(read("t")).containsExactly("POLICY_VIOLATION");
    }

    @Test
    void theFailureOfALaterFilterLeavesTheRefusal() {
        onRead("a", "closed", records -> refuseFrom(records, 1));
        onRead("b", "open", records -> {
            throw new IllegalStateException("broken");
        });

        assertThat(read("t")).containsExactly("a");
    }

    @Test
    void aFilterThatThrowsAfterwardsIsSkippedIfItFailsOpen() {
        onRead("a", "open", RefusedReadsTest::refuseAndThrow);

        assertThat(read("t")).containsExactly("a b");
    }

    @Test
    void aFilterThatThrowsAfterwardsSendsNothingIfItFailsClosed() {
        onRead("a", "closed", RefusedReadsTest::refuseAndThrow);

        assertThat(read("t")).containsExactly("REPLICA_NOT_AVAILABLE");
    }

    private static void refuseAndThrow(FetchedRecords records) {
        refuseFrom(records, 1);
        throw new IllegalStateException("broken");
    }

    private static void refuseFrom(FetchedRecords records, long offset) {
        records.forEach(record -> {
            if (record.offset() == offset) {
                records.refuseFrom(record, Errors.POLICY_VIOLATION, "unreadable");
            }
        });
    }

    private void onRead(String name, String fails, Consumer<FetchedRecords> work) {
        RecordFilter filter = new RecordFilter() {
            @Override
            public void filterRead(FetchedRecords records) {
                work.accept(records);
            }
        };
        // On read, the lowest ranking comes first.
        add(filter, "filter.name", name, "filter.fails", fails, "service.ranking", name.equals("a") ? 0 : 1);
    }
}
