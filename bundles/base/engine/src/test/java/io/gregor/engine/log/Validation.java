package io.gregor.engine.log;

import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.function.BiFunction;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.internals.BufferSupplier;
import org.apache.kafka.common.utils.internals.PrimitiveRef;
import org.apache.kafka.storage.internals.log.AppendOrigin;
import org.apache.kafka.storage.internals.log.LogValidator;
import org.apache.kafka.storage.internals.log.RecordValidationException;

/** Runs the validator of its class loader on a batch, and describes all that it did. The bits of a number choose its settings. */
public final class Validation implements BiFunction<byte[], Long, String> {
    static final long NOW_MS = 1_700_000_000_000L;
    static final long LIMIT_MS = 1_000;

    private static final int SHIFT_BYTES = 7;

    @Override
    public String apply(byte[] batch, Long choices) {
        int size = SHIFT_BYTES + batch.length;
        ByteBuffer buffer = has(choices, 0) ? ByteBuffer.allocateDirect(size) : ByteBuffer.allocate(size);
        buffer.put(SHIFT_BYTES, batch).position(SHIFT_BYTES);
        List<String> metrics = new ArrayList<>();
        String outcome;
        try {
            outcome = validate(MemoryRecords.readableRecords(buffer), choices, metrics);
        } catch (RecordValidationException refused) {
            outcome = describe(refused.invalidException()) + refused.recordErrors();
        } catch (RuntimeException refused) {
            outcome = describe(refused);
        }
        buffer.get(SHIFT_BYTES, batch);
        return outcome + " " + metrics + " " + HexFormat.of().formatHex(batch);
    }

    static String validate(MemoryRecords records, long choices, List<String> metrics) {
        long limitMs = has(choices, 1) ? LIMIT_MS : Long.MAX_VALUE;
        PrimitiveRef.LongRef offset = PrimitiveRef.ofLong(100);
        LogValidator.ValidationResult result = new LogValidator(
                        records,
                        new TopicPartition("t", 0),
                        proxy(Time.class, new ArrayList<>()),
                        CompressionType.NONE,
                        Compression.NONE,
                        has(choices, 2),
                        RecordBatch.MAGIC_VALUE_V2,
                        has(choices, 3) ? TimestampType.LOG_APPEND_TIME : TimestampType.CREATE_TIME,
                        limitMs,
                        limitMs,
                        5,
                        has(choices, 4) ? AppendOrigin.COORDINATOR : AppendOrigin.CLIENT)
                .validateMessagesAndAssignOffsets(
                        offset, proxy(LogValidator.MetricsRecorder.class, metrics), BufferSupplier.NO_CACHING);
        return "accepted next=" + offset.value + " max=" + result.maxTimestampMs() + " at=" + result.logAppendTimeMs();
    }

    private static boolean has(long choices, int bit) {
        return (choices >> bit & 1) == 1;
    }

    private static String describe(Throwable fault) {
        return fault.getClass().getSimpleName() + " " + fault.getMessage();
    }

    /** Notes the calls, and answers each with the time. */
    private static <T> T proxy(Class<T> type, List<String> calls) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (self, method, words) -> {
            calls.add(method.getName());
            return NOW_MS;
        }));
    }
}
