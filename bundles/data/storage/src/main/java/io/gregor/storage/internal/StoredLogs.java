package io.gregor.storage.internal;

import io.gregor.shared.disk.DiskAccess;
import io.gregor.shared.disk.SmallFiles;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.storage.internals.checkpoint.OffsetCheckpointFile;
import org.apache.kafka.storage.internals.log.LogDirFailureChannel;
import org.apache.kafka.storage.internals.log.LogManager;
import org.apache.kafka.storage.internals.log.UnifiedLog;

/**
 * What an inspected log directory holds before its logs are loaded, and what its checkpoints say about them. Owned by
 * the metadata loader thread.
 */
final class StoredLogs {
    static final String RECOVERY_POINTS = LogManager.RECOVERY_POINT_CHECKPOINT_FILE;
    static final String START_OFFSETS = LogManager.LOG_START_OFFSET_CHECKPOINT_FILE;
    static final String HIGH_WATERMARKS = "replication-offset-checkpoint";
    static final String CLEANED_OFFSETS = "cleaner-offset-checkpoint";
    static final String REMOTE_INDEXES = "remote-log-index-cache";

    private final Path directory;
    private final Uuid id;
    private final Map<TopicPartition, Uuid> current = new HashMap<>();
    private final Map<TopicPartition, Uuid> future = new HashMap<>();
    private final Map<TopicPartition, Path> futureFolders = new HashMap<>();
    private final Set<TopicPartition> deleted = new HashSet<>();
    private final Map<String, Map<TopicPartition, Long>> checkpoints = new HashMap<>();

    /** @param directory lists only the folders that the log manager will load */
    StoredLogs(File directory, Uuid id) {
        this.directory = directory.toPath();
        this.id = id;
        File[] children = directory.listFiles();
        for (File child : children == null ? new File[0] : children) {
            if (child.isDirectory() && !child.getName().equals(REMOTE_INDEXES)) {
                add(child);
            }
        }
        for (String name : List.of(RECOVERY_POINTS, START_OFFSETS, HIGH_WATERMARKS, CLEANED_OFFSETS)) {
            boolean exists = Files.exists(this.directory.resolve(name));
            checkpoints.put(name, exists ? checkpoint(name).read() : Map.of());
        }
    }

    private void add(File folder) {
        TopicPartition partition = UnifiedLog.parseTopicPartitionName(folder);
        Path idFile = folder.toPath().resolve(SmallFiles.PARTITION_METADATA);
        if (folder.getName().endsWith("-delete")) {
            deleted.add(partition);
        } else if (!partition.equals(Topic.CLUSTER_METADATA_TOPIC_PARTITION) && Files.exists(idFile)) {
            (folder.getName().endsWith("-future") ? future : current).put(partition, SmallFiles.topicId(idFile));
            if (folder.getName().endsWith("-future")) {
                futureFolders.put(partition, folder.toPath());
            }
        }
    }

    Uuid id() {
        return id;
    }

    Path folder(TopicIdPartition partition) {
        return directory.resolve(UnifiedLog.logDirName(partition.topicPartition()));
    }

    boolean hasCurrent(TopicIdPartition partition) {
        return partition.topicId().equals(current.get(partition.topicPartition()));
    }

    boolean hasFuture(TopicIdPartition partition) {
        return partition.topicId().equals(future.get(partition.topicPartition()));
    }

    /**
     * Whether nothing shows that a broker has ever served from here. The other checkpoints appear as soon as the directory
     * is locked.
     */
    boolean looksUnused() {
        return current.isEmpty()
                && Files.notExists(directory.resolve(HIGH_WATERMARKS))
                && Files.notExists(directory.resolve(CLEANED_OFFSETS));
    }

    DeletedSegments deletedSegments(TopicIdPartition partition) {
        return deletedSegments(folder(partition), partition.topicPartition());
    }

    private DeletedSegments deletedSegments(Path folder, TopicPartition partition) {
        return new DeletedSegments(folder, offset(START_OFFSETS, partition), offset(RECOVERY_POINTS, partition));
    }

    void setAsideFutureLogsWithHoles() {
        futureFolders.forEach((partition, folder) -> {
            if (deletedSegments(folder, partition).setAsideIfAny(partition)) {
                future.remove(partition);
            }
        });
    }

    long highWatermark(TopicIdPartition partition) {
        return offset(HIGH_WATERMARKS, partition.topicPartition());
    }

    /** Call it after the current log was moved away. */
    void forget(TopicIdPartition partition) {
        current.remove(partition.topicPartition());
    }

    /** The offset up to which the log was on the disk. Not even a power failure takes those records. */
    long recoveryPoint(TopicIdPartition partition) {
        return offset(RECOVERY_POINTS, partition.topicPartition());
    }

    /**
     * The offset that a log had reached in this directory, which no longer has it; 0 if it never had records here. A
     * checkpoint knows a log only by name, so it says nothing while an earlier log of that name may be meant.
     */
    long endOfMissing(TopicIdPartition partition) {
        TopicPartition name = partition.topicPartition();
        if (current.containsKey(name) || future.containsKey(name) || deleted.contains(name)) {
            return 0;
        }
        return Math.max(offset(RECOVERY_POINTS, name), offset(HIGH_WATERMARKS, name));
    }

    private long offset(String checkpoint, TopicPartition partition) {
        return checkpoints.getOrDefault(checkpoint, Map.of()).getOrDefault(partition, 0L);
    }

    /**
     * Removes from the checkpoints what is not about a log that stays. After a crash, such an entry would be applied to
     * the next log of that name, and a log start offset would delete its records.
     */
    void dropStaleCheckpoints(Predicate<TopicIdPartition> stays) {
        checkpoints.forEach((name, offsets) -> {
            Map<TopicPartition, Long> kept = new HashMap<>(offsets);
            kept.keySet().removeIf(one -> !stays(one, current, stays) && !stays(one, future, stays));
            if (kept.size() < offsets.size()) {
                checkpoint(name).write(kept);
            }
        });
    }

    private static boolean stays(
            TopicPartition partition, Map<TopicPartition, Uuid> logs, Predicate<TopicIdPartition> stays) {
        Uuid topicId = logs.get(partition);
        return topicId != null && stays.test(new TopicIdPartition(topicId, partition));
    }

    private OffsetCheckpointFile checkpoint(String name) {
        try {
            return new OffsetCheckpointFile(directory.resolve(name).toFile(), new LogDirFailureChannel(1));
        } catch (IOException fault) {
            throw DiskAccess.explain(directory.resolve(name), fault);
        }
    }
}
