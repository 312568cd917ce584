package io.gregor.replication.internal.fetcher;

import java.nio.ByteBuffer;
import org.apache.kafka.common.memory.MemoryPool;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * Receives one fetch response after the other into the same native memory. Records then pass from the socket to the log
 * without a copy on the heap. It grows to the largest response, as the JDK's temporary buffer of the thread otherwise
 * would. Owned by one fetcher thread.
 */
final class FetchBuffer implements MemoryPool {
    private static final int MAX_SPARE_BYTES = 1024 * 1024;

    private ByteBuffer buffer = ByteBuffer.allocate(0);
    private boolean isFetchNext;

    /** Only a fetch response may overwrite the one before. Other responses arrive while its records are in use. */
    void expect(ApiKeys response) {
        isFetchNext = response == ApiKeys.FETCH;
    }

    @Override
    public ByteBuffer tryAllocate(int sizeBytes) {
        if (!isFetchNext) {
            return ByteBuffer.allocate(sizeBytes);
        }
        if (buffer.capacity() < sizeBytes) {
            buffer = ByteBuffer.allocateDirect(Math.addExact(sizeBytes, Math.min(sizeBytes, MAX_SPARE_BYTES)));
        }
        return buffer.slice(0, sizeBytes);
    }

    @Override
    public void release(ByteBuffer previouslyAllocated) {}

    @Override
    public long size() {
        return Long.MAX_VALUE;
    }

    @Override
    public long availableMemory() {
        return Long.MAX_VALUE;
    }

    @Override
    public boolean isOutOfMemory() {
        return false;
    }
}
