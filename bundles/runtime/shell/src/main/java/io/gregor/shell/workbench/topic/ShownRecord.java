package io.gregor.shell.workbench.topic;

import io.gregor.shell.internal.output.Cell;
import io.gregor.shell.internal.output.Details;
import io.gregor.shell.internal.output.Row;
import io.gregor.shell.internal.output.Table;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/** What a command keeps of a record to show it. Immutable. */
public record ShownRecord(
        int partition,
        long offset,
        long timeMs,
        Payload key,
        Payload value,
        Cell headers,
        int headerCount,
        @Nullable String decodedKey,
        @Nullable String decodedValue) {
    private static final int PAYLOAD_BYTES = 8 * 1024;
    private static final int HEADER_BYTES = 256;
    private static final int HEADERS = 32;

    static ShownRecord of(int partition, Record record, Optional<String> decodedKey, Optional<String> decodedValue) {
        StringJoiner text = new StringJoiner(" ").setEmptyValue("-");
        List<Details> headers = new ArrayList<>();
        Arrays.stream(record.headers()).limit(HEADERS).forEach(header -> {
            String key = header.key()
                    .substring(0, Math.min(HEADER_BYTES, header.key().length()));
            Payload value = Payload.of(Utils.wrapNullable(header.value()), HEADER_BYTES);
            text.add(key + "=" + value.cell());
            headers.add(new Details()
                    .with("key", key)
                    .with("value", value.cell())
                    .with("valueEncoding", value.encoding())
                    .with("valueBytes", value.sizeBytes()));
        });
        int leftOut = record.headers().length - headers.size();
        return new ShownRecord(
                partition,
                record.offset(),
                record.timestamp(),
                Payload.of(record.key(), PAYLOAD_BYTES),
                Payload.of(record.value(), PAYLOAD_BYTES),
                new Cell(text + (leftOut > 0 ? " … " + leftOut + " more" : ""), headers),
                record.headers().length,
                cut(decodedKey),
                cut(decodedValue));
    }

    private static @Nullable String cut(Optional<String> decoded) {
        return decoded.map(text -> text.length() > PAYLOAD_BYTES ? text.substring(0, PAYLOAD_BYTES) + "…" : text)
                .orElse(null);
    }

    /** The JSON keeps the bytes. */
    private static Cell cell(Payload bytes, @Nullable String decoded) {
        return decoded == null ? bytes.cell() : new Cell(decoded, bytes.cell().value());
    }

    /** A table with the columns of {@code topic:read}. */
    public static Table table(List<ShownRecord> records) {
        Table table = new Table("PART=partition", "OFFSET", "TIME=timeMs", "KEY", "HEADERS", "VALUE");
        records.forEach(one -> one.addTo(table));
        return table;
    }

    /** Adds this record to a {@link #table}. */
    public Row addTo(Table table) {
        return table.add(
                        partition,
                        offset,
                        timeMs < 0 ? Cell.NONE : Cell.time(timeMs),
                        cell(key, decodedKey),
                        headers,
                        cell(value, decodedValue))
                .with("keyEncoding", key.encoding())
                .with("keyBytes", key.sizeBytes())
                .with("valueEncoding", value.encoding())
                .with("valueBytes", value.sizeBytes())
                .with("headerCount", headerCount)
                .with("decodedKey", decodedKey)
                .with("decodedValue", decodedValue);
    }
}
