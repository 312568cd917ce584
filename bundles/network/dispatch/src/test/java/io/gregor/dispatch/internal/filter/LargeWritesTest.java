package io.gregor.dispatch.internal.filter;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.api.records.RecordFilter;
import io.gregor.api.records.WrittenRecords;
import io.gregor.dispatch.internal.Frames;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;

class LargeWritesTest extends RecordFiltersFixture {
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
    void batchThatAFilterInflatesIsRefusedBeforeItIsEncoded() {
        add(onWrite(records -> records.forEach(record -> record.addHeader("large", MEBIBYTE))));

        writeBatchOf(new byte[1]);

        assertThat(results()).containsExactly("MESSAGE_TOO_LARGE");
    }

    private MemoryRecords writeBatchOf(byte[] value) {
        MemoryRecords batch = MemoryRecords.withRecords(
                Compression.lz4().build(),
                Collections.nCopies(COUNT, new SimpleRecord(value)).toArray(SimpleRecord[]::new));
        given.clear();
        results.clear();
        given.add(batches("t", batch));
        node.take(Frames.of(ApiKeys.PRODUCE, 11, new ProduceRequestData().setAcks((short) 1)));
        return batch;
    }
}
