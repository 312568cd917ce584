package io.gregor.rules;

import io.gregor.api.records.FilteredRecord;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/** A record that a rule may change without any effect on its topic, to try the rule. Owned by the calling thread. */
public final class CopiedRecord implements FilteredRecord {
    private final ConsumerRecord<byte[], byte[]> original;
    private final List<Header> headers;
    private @Nullable ByteBuffer key;
    private @Nullable ByteBuffer value;
    private long timestamp;

    /** Shares the arrays of a record, and never writes to them. */
    public CopiedRecord(ConsumerRecord<byte[], byte[]> original) {
        this.original = original;
        this.headers = new ArrayList<>(List.of(original.headers().toArray()));
        this.key = Utils.wrapNullable(original.key());
        this.value = Utils.wrapNullable(original.value());
        this.timestamp = original.timestamp();
    }

    /** The record before any change. */
    public ConsumerRecord<byte[], byte[]> original() {
        return original;
    }

    @Override
    public long offset() {
        return original.offset();
    }

    @Override
    public int sequence() {
        return -1;
    }

    @Override
    public long timestamp() {
        return timestamp;
    }

    @Override
    public @Nullable ByteBuffer key() {
        return key == null ? null : key.asReadOnlyBuffer();
    }

    @Override
    public @Nullable ByteBuffer value() {
        return value == null ? null : value.asReadOnlyBuffer();
    }

    @Override
    public List<Header> headers() {
        return List.copyOf(headers);
    }

    @Override
    public void replaceKey(@Nullable ByteBuffer next) {
        key = next;
    }

    @Override
    public void replaceValue(@Nullable ByteBuffer next) {
        value = next;
    }

    @Override
    public void replaceTimestamp(long next) {
        timestamp = next;
    }

    @Override
    public void addHeader(String name, byte @Nullable [] content) {
        headers.add(new RecordHeader(name, content));
    }

    @Override
    public void removeHeaders(String name) {
        headers.removeIf(header -> header.key().equals(name));
    }
}
