package io.gregor.api.records;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;
import org.osgi.annotation.versioning.ProviderType;

/**
 * One record of {@link FilteredRecords}. Key and value are views of the received or decompressed bytes, so copy what
 * you keep beyond the call. Owned by the thread of the call.
 */
@ProviderType
public interface FilteredRecord {

    /**
     * The place of the record.
     *
     * @return its offset in the log on read; its index in the batch on write
     */
    long offset();

    /**
     * The sequence number that an idempotent producer gave the record.
     *
     * @return the number, or -1
     */
    int sequence();

    /**
     * The timestamp.
     *
     * @return milliseconds since the epoch, or -1
     */
    long timestamp();

    /**
     * The key.
     *
     * @return a read-only buffer with its own position; null if there is none
     */
    @Nullable
    ByteBuffer key();

    /**
     * The value.
     *
     * @return a read-only buffer with its own position; null for a tombstone
     */
    @Nullable
    ByteBuffer value();

    /**
     * The headers.
     *
     * @return an unmodifiable list, in the record's order
     */
    List<Header> headers();

    /**
     * The last header with a key.
     *
     * @param key the header's key
     * @return its value as UTF-8; empty if there is no such header, or its value is null
     */
    default Optional<String> header(String key) {
        return headers().stream()
                .filter(header -> header.key().equals(key))
                .reduce((earlier, later) -> later)
                .map(Header::value)
                .map(value -> new String(value, UTF_8));
    }

    /**
     * Replaces the key. The record stays in its partition.
     *
     * @param key the bytes from position to limit, or null; do not modify them afterwards
     */
    void replaceKey(@Nullable ByteBuffer key);

    /**
     * Replaces the value.
     *
     * @param value the bytes from position to limit, or null; do not modify them afterwards
     */
    void replaceValue(@Nullable ByteBuffer value);

    /**
     * Replaces the timestamp. It has no effect where the topic uses {@code LogAppendTime}.
     *
     * @param timestamp milliseconds since the epoch, or -1
     * @throws IllegalArgumentException if it is below -1
     */
    void replaceTimestamp(long timestamp);

    /**
     * Adds a header after the others.
     *
     * @param key the header's key
     * @param value the header's value, or null; do not modify it afterwards
     */
    void addHeader(String key, byte @Nullable [] value);

    /**
     * Removes all headers with a key.
     *
     * @param key the headers' key
     */
    void removeHeaders(String key);

    /**
     * Replaces all headers.
     *
     * @param headers may include some of the record's own; do not modify their values afterwards
     */
    default void replaceHeaders(List<Header> headers) {
        List.copyOf(headers()).forEach(header -> removeHeaders(header.key()));
        headers.forEach(header -> addHeader(header.key(), header.value()));
    }
}
