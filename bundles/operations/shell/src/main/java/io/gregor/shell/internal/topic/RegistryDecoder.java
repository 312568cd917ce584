package io.gregor.shell.internal.topic;

import io.gregor.api.records.RecordDecoder;
import io.gregor.api.schemas.BadRecordException;
import io.gregor.api.schemas.FieldPath;
import io.gregor.api.schemas.FieldPath.Part;
import io.gregor.api.schemas.Reading;
import io.gregor.api.schemas.TypedBatch;
import io.gregor.api.schemas.TypedRecords;
import io.gregor.rules.CopiedRecord;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/** Shows the keys and values that begin with the id of a registry's schema. Shared: any thread. */
public record RegistryDecoder(TypedRecords typed) implements RecordDecoder {
    private static final Reading ALL = Reading.OF_TOPIC.withFields(
            List.of(new FieldPath(Part.KEY, List.of()), new FieldPath(Part.VALUE, List.of())));
    private static final int ID_BYTES = 5;
    private static final long WAIT_S = 10;

    /** A zero byte and a positive id come first. The bytes of a small number have no such id. */
    public static boolean mayHaveId(@Nullable ByteBuffer bytes) {
        return bytes != null
                && bytes.remaining() >= ID_BYTES
                && bytes.get(bytes.position()) == 0
                && bytes.getInt(bytes.position() + 1) > 0;
    }

    /** Throws if the registry is away, so that the further records do not wait for it. */
    @Override
    public Optional<String> decode(String topic, boolean isKey, ByteBuffer bytes, List<Header> headers) {
        if (!mayHaveId(bytes)) {
            return Optional.empty();
        }
        byte[] content = Utils.toArray(bytes);
        CopiedRecord record =
                new CopiedRecord(new ConsumerRecord<>(topic, 0, 0, isKey ? content : null, isKey ? null : content));
        TypedBatch batch = typed.open(ALL, topic, null, List.of(record));
        batch.ready()
                .toCompletableFuture()
                .copy()
                .completeOnTimeout(null, WAIT_S, TimeUnit.SECONDS)
                .join();
        try {
            return Optional.of(batch.typed(record).json(isKey ? Part.KEY : Part.VALUE));
        } catch (BadRecordException staysBytes) {
            return Optional.empty();
        }
    }
}
