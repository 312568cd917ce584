package io.gregor.dispatch.internal.batch;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gregor.api.records.FilteredRecord;
import io.gregor.testing.FakeFetchedRecords;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.message.FetchResponseData.AbortedTransaction;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.EndTransactionMarker;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The filter of these tests refuses from each "X" on, and hides each "h". */
class RefuseFromTest {
    private static final long PRODUCER = 9;

    private long heapBytes = Long.MAX_VALUE;
    private List<AbortedTransaction> aborted = List.of();
    private String shareGroup;

    @ParameterizedTest
    @ValueSource(longs = {1, 2 * DecodedBatches.OBJECT_BYTES, 3 * DecodedBatches.OBJECT_BYTES, Long.MAX_VALUE})
    void theConsumerStopsAtTheRecordHoweverTheBatchIsDivided(long limitBytes) {
        heapBytes = limitBytes;
        MemoryRecords stored = batch(10, "abcdXeXf");

        assertThat(read(10, stored)).isEqualTo("10:a 11:b 12:c 13:d next=14");
        assertThat(read(13, stored)).endsWith("13:d next=14");
        assertRefused(14, stored);
        assertThat(read(15, stored)).endsWith("15:e next=16").doesNotContain("X");
        assertRefused(16, stored);
        assertThat(read(17, stored)).endsWith("17:f next=18").doesNotContain("X");
    }

    @Test
    void theBatchesBeforeItLeaveWhole() {
        assertThat(read(0, batch(0, "ab"), marker(2), batch(3, "Xc"), marker(5), batch(6, "d")))
                .isEqualTo("0:a 1:b 2:marker next=3");
    }

    @Test
    void hiddenRecordsLeadTheConsumerUpToIt() {
        assertThat(read(0, batch(0, "ahhXh"))).isEqualTo("0:a 2:gap next=3");
        assertThat(read(0, batch(0, "hX"))).isEqualTo("0:gap next=1");
    }

    @Test
    void markersAbortedBatchesAndGapsAreNoRecords() {
        assertRefused(1, marker(1), batch(5, "X"));

        aborted = List.of(new AbortedTransaction().setProducerId(PRODUCER));
        assertRefused(0, batch(0, "a"), marker(1), batch(2, "X"));
        assertThat(read(0, batch(0, "X"), marker(1), batch(2, "aX"))).isEqualTo("1:marker 2:a next=3");
    }

    @Test
    void aMemberOfAShareGroupIsRefusedOnlyForWhatItWouldGet() {
        shareGroup = "workers";

        assertThat(read(0, batch(0, "aXh"))).isEqualTo("0:a next=1");
        assertThatThrownBy(() -> read(0, batch(0, "ahX"))).isInstanceOf(TopicAuthorizationException.class);
    }

    private void assertRefused(long offset, MemoryRecords... stored) {
        assertThatThrownBy(() -> read(offset, stored))
                .isInstanceOf(PolicyViolationException.class)
                .hasMessage("unreadable");
    }

    private String read(long offset, MemoryRecords... stored) {
        ByteBuffer all = ByteBuffer.allocate(10_000);
        Stream.of(stored).forEach(part -> all.put(part.buffer()));
        FetchedBatches read = new FetchedBatches(
                MemoryRecords.readableRecords(all.flip()),
                aborted,
                offset,
                new FetchedBatches.Limits(Long.MAX_VALUE, heapBytes, DecodedBatches.BATCH_LIMIT_BYTES));
        do {
            filter(read);
        } while (read.nextPart());
        List<String> sent = new ArrayList<>();
        long next = offset;
        FetchedBatches.Result result = read.result();
        for (RecordBatch batch : result.records().batches()) {
            batch.ensureValid();
            batch.forEach(record ->
                    sent.add(record.offset() + ":" + (batch.isControlBatch() ? "marker" : Utils.utf8(record.value()))));
            next = batch.nextOffset();
        }
        if (result.gapEnd() != null) {
            sent.add(result.gapEnd().lastOffset() + ":gap");
            next = result.gapEnd().lastOffset() + 1;
        }
        return String.join(" ", sent) + " next=" + next;
    }

    private void filter(FetchedBatches read) {
        FakeFetchedRecords call = FakeFetchedRecords.of("t");
        RecordsView view = new RecordsView(
                read.decoded(),
                new RecordsView.Origin(call.partition(), call.context(), shareGroup, true, CompletableFuture::new),
                call::settings,
                call);
        for (FilteredRecord record : view) {
            String value = UTF_8.decode(record.value()).toString();
            if (value.equals("X")) {
                view.refuseFrom(record, Errors.POLICY_VIOLATION, "unreadable");
            } else if (value.equals("h")) {
                view.hide(record);
            }
        }
        view.requirePassed();
        read.decoded().commit();
        view.stop().filter(read::stopAt).ifPresent(reached -> {
            throw reached.error();
        });
    }

    private static MemoryRecords batch(long offset, String letters) {
        SimpleRecord[] records = letters.chars()
                .mapToObj(letter -> new SimpleRecord(1, new byte[] {(byte) letter}))
                .toArray(SimpleRecord[]::new);
        return MemoryRecords.withTransactionalRecords(
                offset, Compression.gzip().build(), PRODUCER, (short) 0, 0, 0, records);
    }

    private static MemoryRecords marker(long offset) {
        return MemoryRecords.withEndTransactionMarker(
                offset, 0, 0, PRODUCER, (short) 0, new EndTransactionMarker(ControlRecordType.ABORT, 0));
    }
}
