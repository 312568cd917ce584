package io.gregor.itest.faults.changes;

import io.gregor.itest.tiered.DirectoryStorage;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.server.log.remote.storage.LogSegmentData;
import org.apache.kafka.server.log.remote.storage.RemoteLogSegmentMetadata;
import org.apache.kafka.server.log.remote.storage.RemoteLogSegmentMetadata.CustomMetadata;
import org.apache.kafka.server.log.remote.storage.RemoteStorageException;
import org.apache.kafka.server.log.remote.storage.RemoteStorageManager;

/**
 * Shared: the remote log manager's threads. The nodes' remote storage. While its directory has the file {@link #FLAG},
 * deleting a segment takes two seconds, so a few segments stand for the thousands of a real topic.
 */
public final class SlowDeletions implements RemoteStorageManager {
    static final String FLAG = "slow-deletions";

    private final DirectoryStorage storage = new DirectoryStorage();
    private Path flag;

    @Override
    public void configure(Map<String, ?> configs) {
        storage.configure(configs);
        flag = Path.of(String.valueOf(configs.get("directory")), FLAG);
    }

    @Override
    public Optional<CustomMetadata> copyLogSegmentData(RemoteLogSegmentMetadata segment, LogSegmentData data)
            throws RemoteStorageException {
        return storage.copyLogSegmentData(segment, data);
    }

    @Override
    public InputStream fetchLogSegment(RemoteLogSegmentMetadata segment, int start) throws RemoteStorageException {
        return storage.fetchLogSegment(segment, start);
    }

    @Override
    public InputStream fetchLogSegment(RemoteLogSegmentMetadata segment, int start, int end)
            throws RemoteStorageException {
        return storage.fetchLogSegment(segment, start, end);
    }

    @Override
    public InputStream fetchIndex(RemoteLogSegmentMetadata segment, IndexType type) throws RemoteStorageException {
        return storage.fetchIndex(segment, type);
    }

    @Override
    public void deleteLogSegmentData(RemoteLogSegmentMetadata segment) throws RemoteStorageException {
        for (int tenths = 0; tenths < 20 && Files.exists(flag); tenths++) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(100));
        }
        storage.deleteLogSegmentData(segment);
    }

    @Override
    public void close() {
        storage.close();
    }
}
