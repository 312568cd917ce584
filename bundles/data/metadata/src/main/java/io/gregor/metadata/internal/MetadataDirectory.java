package io.gregor.metadata.internal;

import io.gregor.internal.node.NodeConfig;
import io.gregor.internal.node.Role;
import io.gregor.internal.storage.StorageFaultException;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.server.util.FileLock;
import org.apache.kafka.storage.internals.log.LogManager;
import org.apache.kafka.storage.internals.log.UnifiedLog;
import org.jspecify.annotations.Nullable;

/**
 * Creates the folder of the metadata log, and locks its parent directory if no log manager does. That is the case
 * without the broker role, and with a separate {@code metadata.log.dir}. Owned by {@link RaftNode}.
 */
final class MetadataDirectory implements AutoCloseable {
    private final Path folder;
    private final @Nullable FileLock lock;

    MetadataDirectory(NodeConfig config) throws IOException {
        Path directory = config.metadataLogDir();
        folder = Files.createDirectories(
                directory.resolve(UnifiedLog.logDirName(Topic.CLUSTER_METADATA_TOPIC_PARTITION)));
        boolean isLockedByLogs =
                config.roles().contains(Role.BROKER) && config.logDirs().contains(directory);
        FileLock taken = lock(directory, isLockedByLogs ? "log.dirs" : "metadata.log.dir");
        if (isLockedByLogs) {
            // The log manager locks only after Raft has started, too late to protect the log of another process.
            taken.unlockAndClose();
        }
        lock = isLockedByLogs ? null : taken;
    }

    /** Null if the log manager locks the directory. */
    @Nullable
    FileLock lock() {
        return lock;
    }

    /** The folder of the metadata log. */
    File folder() {
        return folder.toFile();
    }

    @Override
    public void close() throws IOException {
        if (lock != null) {
            lock.destroy();
        }
    }

    private static FileLock lock(Path directory, String key) throws IOException {
        File file = directory.resolve(LogManager.LOCK_FILE_NAME).toFile();
        FileLock lock = new FileLock(file);
        try {
            if (lock.tryLock()) {
                return lock;
            }
        } catch (IOException e) {
            lock.unlockAndClose();
            throw e;
        }
        // destroy() would delete the file of the other process, and let the next one in.
        lock.unlockAndClose();
        throw new StorageFaultException(key + "=" + directory + " is locked by another process (lockFile=" + file
                + "); stop that process or use another directory");
    }
}
