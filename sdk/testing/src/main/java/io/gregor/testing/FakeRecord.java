package io.gregor.testing;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gregor.api.records.FilteredRecord;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.IntSupplier;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.jspecify.annotations.Nullable;

/** One of {@link FakeRecords}. Owned by the test's thread. */
final class FakeRecord implements FilteredRecord {
    private final int index;
    private final IntSupplier baseSequence;
    private final List<Header> headers = new ArrayList<>();
    private @Nullable ByteBuffer key;
    private @Nullable ByteBuffer value;
    private long timestamp;
    private boolean isChanged;

    FakeRecord(int index, IntSupplier baseSequence, ProducerRecord<?, ?> source) {
        this.index = index;
        this.baseSequence = baseSequence;
        key = bytes(source.key());
        value = bytes(source.value());
        timestamp = Objects.requireNonNullElse(source.timestamp(), -1L);
        source.headers().forEach(headers::add);
    }

    private static @Nullable ByteBuffer bytes(@Nullable Object content) {
        if (content instanceof String text) {
            return bytes(text.getBytes(UTF_8));
        }
        if (content instanceof byte[] bytes) {
            return ByteBuffer.wrap(bytes);
        }
        if (content != null) {
            throw new IllegalArgumentException("type=" + content.getClass().getName() + " must be String or byte[]");
        }
        return null;
    }

    private static @Nullable ByteBuffer view(@Nullable ByteBuffer bytes) {
        return bytes == null ? null : bytes.slice().asReadOnlyBuffer();
    }

    boolean isChanged() {
        return isChanged;
    }

    @Override
    public long offset() {
        return index;
    }

    @Override
    public int sequence() {
        int base = baseSequence.getAsInt();
        return base < 0 ? -1 : (base + index) & Integer.MAX_VALUE;
    }

    @Override
    public long timestamp() {
        return timestamp;
    }

    @Override
    public @Nullable ByteBuffer key() {
        return view(key);
    }

    @Override
    public @Nullable ByteBuffer value() {
        return view(value);
    }

    @Override
    public List<Header> headers() {
        return List.copyOf(headers);
    }

    @Override
    public void replaceKey(@Nullable ByteBuffer other) {
        key = view(other);
        isChanged = true;
    }

    @Override
    public void replaceValue(@Nullable ByteBuffer other) {
        value = view(other);
        isChanged = true;
    }

    @Override
    public void replaceTimestamp(long other) {
        if (other < -1) {
            throw new IllegalArgumentException("timestamp=" + other + " must be >= -1");
        }
        timestamp = other;
        isChanged = true;
    }

    @Override
    public void addHeader(String name, byte @Nullable [] content) {
        headers.add(new RecordHeader(name, content));
        isChanged = true;
    }

    @Override
    public void removeHeaders(String name) {
        isChanged |= headers.removeIf(header -> header.key().equals(name));
    }
}
