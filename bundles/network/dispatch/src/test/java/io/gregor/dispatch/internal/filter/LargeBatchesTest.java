package io.gregor.dispatch.internal.filter;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.api.records.FetchedRecords;
import io.gregor.api.records.RecordFilter;
import io.gregor.api.records.WrittenRecords;
import io.gregor.dispatch.internal.Frames;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;

class LargeBatchesTest extends RecordFiltersFixture {
    private static final int COUNT = 70;
    private static final byte[] MEBIBYTE = new byte[1 << 20];

    @Test
    void batchThatCannotBeDecodedPassesOnlyIfEveryFilterAgrees() {
        List<Integer> counts = new ArrayList<>();
        add(new RecordFilter() {
            @Override
            public void filterWrite(WrittenRecords records) {}

            @Override
            public boolean passesUnread(WrittenRecords batch, int count) {
                counts.add(count);
                return true;
            }
        });
        MemoryRecords large = writeBatchOf(MEBIBYTE);
        assertThat(results.get(0).refusal()).isNull();
        assertThat(results.get(0).records()).isSameAs(large);
        assertThat(results.get(0).hasGaps()).isFalse();
        assertThat(counts).containsExactly(COUNT);

        add(onWrite(records -> {}));
        writeBatchOf(MEBIBYTE);
        assertThat(results()).containsExactly("MESSAGE_TOO_LARGE");
    }

    @Test
    void storedRecordThatCannotBeDecodedReachesTheConsumerOnlyIfEveryFilterAgrees() {
        add(new RecordFilter() {
            @Override
            public void filterRead(FetchedRecords records) {}

            @Override
            public boolean passesUnread(FetchedRecords batch, int count) {
                return count == 1;
            }
        });
        MemoryRecords huge = batchOf(1, new byte[COUNT << 20]);
        MemoryRecords damaged = batchOf(1, MEBIBYTE);
        damaged.buffer().put(damaged.sizeInBytes() - 1, (byte) 7);
        List.of(huge, damaged).forEach(stored -> begin(ApiKeys.FETCH, "t", stored));
        assertThat(results).extracting(one -> one.records()).containsExactly(huge, damaged);

        add(onBoth(records -> {}));
        results.clear();
        List.of(huge, damaged).forEach(stored -> begin(ApiKeys.FETCH, "t", stored));
        assertThat(results()).containsExactly("INVALID_RECORD", "CORRUPT_MESSAGE");
    }

    @Test
    void batchThatAFilterInflatesIsRefusedBeforeItIsEncoded() {
        add(onWrite(records -> records.forEach(record -> record.addHeader("large", MEBIBYTE))));

        writeBatchOf(new byte[1]);

        assertThat(results()).containsExactly("MESSAGE_TOO_LARGE");
    }

    @Test
    void largeBatchesTakeTurnsWhileSmallOnesPass() {
        List<String> seen = new ArrayList<>();
        add(onBoth(records -> {
            String topic = records.partition().topic();
            if (topic.equals("t-first")) {
                begin(ApiKeys.PRODUCE, "t-written", batchOf(8, MEBIBYTE));
                begin(ApiKeys.FETCH, "t-read", batchOf(1, new byte[8 << 20]));
                begin(ApiKeys.PRODUCE, "t-small", batchOf(1, MEBIBYTE));
                begin(ApiKeys.FETCH, "t-parts", batchOf(1, MEBIBYTE));
            }
            seen.add(topic);
        }));

        begin(ApiKeys.PRODUCE, "t-first", batchOf(8, MEBIBYTE));
        assertThat(seen).containsExactly("t-small", "t-parts", "t-first");

        node.runOne();
        node.runOne();
        assertThat(seen).endsWith("t-written", "t-read");
        assertThat(results)
                .hasSize(5)
                .allMatch(one -> one.refusal() == null && one.records().sizeInBytes() > 0);
    }

    @Test
    void filterThatWaitsOrThrowsGivesUpItsTurn() {
        add(onWrite(records -> records.suspend(new CompletableFuture<>(), TIMEOUT, any -> {})), "topic", "waiting");
        add(onWrite(records -> records.refuse(Errors.NONE, "throws")), "topic", "throwing");
        add(onWrite(records -> {}));

        for (String topic : List.of("waiting", "throwing", "t")) {
            begin(ApiKeys.PRODUCE, topic, batchOf(8, MEBIBYTE));
        }

        assertThat(results).extracting(one -> one.partition().topic()).containsExactly("throwing", "t");
    }

    @Test
    void processorLeavesALargeBatchToAHandlerThread() {
        add(onWrite(records -> {}), "filter.brief", true);
        write("t");
        isInline = true;
        results.clear();

        begin(ApiKeys.PRODUCE, "t", batchOf(8, MEBIBYTE));
        assertThat(results).isEmpty();

        node.runOne();
        assertThat(results.get(0).refusal()).isNull();
    }

    private static MemoryRecords batchOf(int count, byte[] value) {
        return MemoryRecords.withRecords(
                Compression.lz4().build(),
                Collections.nCopies(count, new SimpleRecord(value)).toArray(SimpleRecord[]::new));
    }

    private void begin(ApiKeys api, String topic, MemoryRecords batch) {
        given.clear();
        given.add(batches(topic, batch));
        node.take(
                api == ApiKeys.FETCH
                        ? Frames.of(api, 12, new FetchRequestData())
                        : Frames.of(api, 11, new ProduceRequestData().setAcks((short) 1)));
    }

    private MemoryRecords writeBatchOf(byte[] value) {
        MemoryRecords batch = batchOf(COUNT, value);
        results.clear();
        begin(ApiKeys.PRODUCE, "t", batch);
        return batch;
    }
}
