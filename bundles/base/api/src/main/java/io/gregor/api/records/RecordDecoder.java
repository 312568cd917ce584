package io.gregor.api.records;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.header.Header;
import org.osgi.annotation.versioning.ConsumerType;

/**
 * Makes binary keys and values readable in {@code topic:read} and in the console. Register it as an OSGi service. It gets
 * only what the reader may see. Threads of the shell call it concurrently, and it may block for a few seconds.
 */
@ConsumerType
public interface RecordDecoder {
    /**
     * Decodes the key or the value of a record. After an exception, the command shows the remaining records as bytes.
     *
     * @param topic the record's topic
     * @param isKey whether the bytes are the key
     * @param bytes a read-only buffer
     * @param headers the record's headers
     * @return a text such as JSON; empty if this decoder does not know the topic, or the bytes do not fit
     */
    Optional<String> decode(String topic, boolean isKey, ByteBuffer bytes, List<Header> headers);
}
