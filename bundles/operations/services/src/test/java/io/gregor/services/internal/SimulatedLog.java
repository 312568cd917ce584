package io.gregor.services.internal;

import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.MutableRecordBatch;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.utils.Utils;

/** What a leader of the {@link SimulatedCluster} does with the batches of one partition. Immutable. */
final class SimulatedLog {
    private SimulatedLog() {}

    /** Like a log, it knows a retry by its sequences alone. */
    static PartitionProduceResponse store(
            List<MemoryRecords> log, MemoryRecords records, PartitionProduceResponse result) {
        MutableRecordBatch batch = records.batches().iterator().next();
        int expected = 0;
        for (RecordBatch earlier : log.stream()
                .map(MemoryRecords::firstBatch)
                .filter(RecordBatch::hasProducerId)
                .toList()) {
            if (earlier.baseSequence() == batch.baseSequence() && earlier.lastSequence() == batch.lastSequence()) {
                return result.setBaseOffset(earlier.baseOffset());
            }
            expected = earlier.lastSequence() + 1;
        }
        if (batch.hasProducerId() && batch.baseSequence() != expected) {
            return result.setErrorCode(Errors.OUT_OF_ORDER_SEQUENCE_NUMBER.code());
        }
        batch.setLastOffset(endOf(log) + batch.lastOffset());
        log.add(records);
        return result.setBaseOffset(batch.baseOffset());
    }

    static long endOf(List<MemoryRecords> log) {
        return log.isEmpty() ? 0 : log.get(log.size() - 1).firstBatch().nextOffset();
    }

    static boolean hasKey(List<MemoryRecords> log, MemoryRecords written, long sinceOffset) {
        Record first = written.records().iterator().next();
        return records(log)
                .anyMatch(one -> one.offset() >= sinceOffset && one.key().equals(first.key()));
    }

    /** Without tombstones. */
    static List<String> values(List<MemoryRecords> log) {
        return records(log)
                .filter(Record::hasValue)
                .map(one -> Utils.utf8(one.value()))
                .toList();
    }

    private static Stream<Record> records(List<MemoryRecords> log) {
        return log.stream().flatMap(batch -> Utils.toList(batch.records()).stream());
    }
}
