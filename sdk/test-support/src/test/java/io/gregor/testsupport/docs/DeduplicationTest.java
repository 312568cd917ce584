package io.gregor.testsupport.docs;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.api.records.RecordFilter;
import io.gregor.api.records.WriteOutcome;
import io.gregor.testing.FakeWrittenRecords;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

class DeduplicationTest {
    private final RecordFilter filter = new Deduplication();

    private static FakeWrittenRecords batch(String... ids) {
        FakeWrittenRecords records = FakeWrittenRecords.of("events");
        for (String id : ids) {
            ProducerRecord<String, String> record = new ProducerRecord<>("events", id);
            record.headers().add("id", id.getBytes(UTF_8));
            records.add(record);
        }
        return records;
    }

    private FakeWrittenRecords write(String... ids) {
        FakeWrittenRecords records = batch(ids);
        filter.filterWrite(records);
        return records;
    }

    @Test
    void onlyACommittedRecordMakesADuplicate() {
        write("a").end(new WriteOutcome.Committed(0));
        write("b").end(new WriteOutcome.Refused(Errors.NOT_ENOUGH_REPLICAS));
        write("c").end(new WriteOutcome.Unknown());

        assertThat(write("a", "b", "c", "d", "d").values()).containsExactly("b", "c", "d");
    }

    @Test
    void aDuplicateWaitsForTheOutcomeOfTheFirstRecord() {
        FakeWrittenRecords first = write("a");
        FakeWrittenRecords second = write("a");
        assertThat(second.isSuspended()).isTrue();

        first.end(new WriteOutcome.Committed(0));
        second.resume();

        assertThat(second.values()).isEmpty();
    }

    @Test
    void theIdsEndWithTheLeadership() {
        FakeWrittenRecords first = write("a").end(new WriteOutcome.Committed(0));
        filter.leadershipChanged(first.partition(), false);

        assertThat(write("a").values()).containsExactly("a");
    }
}
