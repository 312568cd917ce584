package io.gregor.storage.internal;

import io.gregor.internal.storage.StorageFaultException;
import io.gregor.shared.disk.DiskAccess;
import io.gregor.shared.disk.SmallFiles;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.record.internal.Records;
import org.apache.kafka.common.utils.internals.ThreadUtils;
import org.apache.kafka.image.TopicImage;
import org.apache.kafka.image.TopicsImage;
import org.apache.kafka.storage.internals.log.UnifiedLog;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Inspects a locked log directory before its logs are loaded: tells logs from other folders, and checks the small
 * files. Immutable. Used once, by the metadata loader thread.
 *
 * @param threads how many folders are read at a time
 */
record DirectoryInspection(Path directory, TopicsImage topics, int threads) {
    private static final Logger LOGGER = LoggerFactory.getLogger(DirectoryInspection.class);
    private static final String RECOVERY_POINTS = StoredLogs.RECOVERY_POINTS;

    /** Without these the broker only repeats work: recovery, replication and cleaning. */
    private static final List<String> REBUILT_CHECKPOINTS =
            List.of(RECOVERY_POINTS, StoredLogs.HIGH_WATERMARKS, StoredLogs.CLEANED_OFFSETS);

    /** The node's own folders, which the log manager skips. */
    private static final Set<String> RESERVED =
            Set.of(UnifiedLog.logDirName(Topic.CLUSTER_METADATA_TOPIC_PARTITION), StoredLogs.REMOTE_INDEXES);

    /**
     * Returns the names of the folders that must not be loaded.
     *
     * @throws StorageFaultException for damage that the operator has to repair
     */
    Set<String> inspect() throws IOException {
        checkCheckpoints();
        Set<String> others = otherFolders();
        if (!others.isEmpty()) {
            LOGGER.info("folders that are not logs are left alone: directory={} folders={}", directory, others);
        }
        return others;
    }

    private Set<String> otherFolders() throws IOException {
        ExecutorService readers =
                Executors.newFixedThreadPool(threads, ThreadUtils.createThreadFactory("log-inspection-%d", true));
        try (DirectoryStream<Path> folders = Files.newDirectoryStream(directory)) {
            Map<String, CompletableFuture<Boolean>> isOther = new HashMap<>();
            for (Path folder : folders) {
                String name = folder.toFile().getName();
                isOther.put(
                        name,
                        CompletableFuture.supplyAsync(
                                () -> Files.isDirectory(folder)
                                        && !RESERVED.contains(name)
                                        && !isLoadable(folder, name),
                                readers));
            }
            isOther.values().removeIf(answer -> !answer.join());
            return new TreeSet<>(isOther.keySet());
        } catch (CompletionException failed) {
            throw failed.getCause() instanceof RuntimeException fault ? fault : failed;
        } finally {
            readers.shutdownNow();
        }
    }

    private void checkCheckpoints() throws IOException {
        SmallFiles.requireIntact(
                directory.resolve(StoredLogs.START_OFFSETS),
                SmallFiles::parseOffsets,
                "restore it from a backup, or delete it; records that DeleteRecords has removed"
                        + " may then be readable again");
        for (String name : REBUILT_CHECKPOINTS) {
            Path file = directory.resolve(name);
            Optional<String> damage = SmallFiles.damage(file, SmallFiles::parseOffsets);
            if (damage.isPresent()) {
                LOGGER.warn("damaged file is rebuilt, nothing is lost: file={} {}", file, damage.get());
                Files.write(file, new byte[0]);
            }
        }
    }

    private boolean isLoadable(Path folder, String name) {
        TopicPartition partition;
        try {
            partition = UnifiedLog.parseTopicPartitionName(folder.toFile());
        } catch (KafkaException notALog) {
            return false;
        }
        boolean isCurrent = name.equals(UnifiedLog.logDirName(partition));
        boolean isFuture = name.endsWith("-future");
        TopicImage topic = topics.getTopic(partition.topic());
        if ((isCurrent || isFuture) && topic != null && topic.partitions().containsKey(partition.partition())) {
            checkLog(folder, topic);
            if (isCurrent && Files.notExists(folder.resolve(SmallFiles.PARTITION_METADATA))) {
                UnfinishedLogs.deleteIfEmpty(folder);
            } else {
                removeUnusedEpoch(folder);
            }
            return true;
        }
        try {
            if (isFuture || name.endsWith("-delete")) {
                checkLeftover(folder);
                return true;
            }
            return isCurrent && isOfDeletedTopic(folder);
        } catch (StorageFaultException fault) {
            LOGGER.warn("folder of no current partition is not loaded: {}", fault.getMessage());
            return false;
        }
    }

    /** The topic id is not repaired here, because the folder may be that of an earlier topic with the same name. */
    private void checkLog(Path folder, TopicImage topic) {
        DiskAccess.requireUsableLog(folder);
        Path idFile = folder.resolve(SmallFiles.PARTITION_METADATA);
        String restoreId = "write it with the two lines 'version: 0' and 'topic_id: " + topic.id()
                + "'; if the folder is that of an earlier topic with this name, move it away instead";
        SmallFiles.requireIntact(idFile, SmallFiles::topicId, restoreId);
        // A crash can leave a new log without the file, but it is written before the first record.
        if (Files.notExists(idFile) && segments(folder).anyMatch(DirectoryInspection::hasRecords)) {
            throw StorageFaultException.damaged(idFile, "is missing", restoreId);
        }
        SmallFiles.requireIntact(
                folder.resolve(SmallFiles.LEADER_EPOCHS),
                SmallFiles::parseLeaderEpochs,
                "delete it, and also .kafka_cleanshutdown and " + RECOVERY_POINTS + " in " + directory
                        + "; the next start then rebuilds it from the records");
    }

    private static void removeUnusedEpoch(Path folder) {
        try {
            UnusedEpochs.removeFrom(folder);
        } catch (IOException fault) {
            LOGGER.debug("epochs are left to the loading of the log: folder={}", folder, fault);
        }
    }

    /** A folder without segments is no log. One with the id of an existing topic is a copy under another name. */
    private boolean isOfDeletedTopic(Path folder) {
        if (segments(folder).findAny().isEmpty()) {
            return false;
        }
        checkLeftover(folder);
        Path idFile = folder.resolve(SmallFiles.PARTITION_METADATA);
        return Files.notExists(idFile) || topics.getTopic(SmallFiles.topicId(idFile)) == null;
    }

    private static void checkLeftover(Path folder) {
        String remedy = "move the folder away or delete it";
        DiskAccess.requireUsableLog(folder);
        SmallFiles.requireIntact(folder.resolve(SmallFiles.PARTITION_METADATA), SmallFiles::topicId, remedy);
        SmallFiles.requireIntact(folder.resolve(SmallFiles.LEADER_EPOCHS), SmallFiles::parseLeaderEpochs, remedy);
    }

    /** With {@code log.preallocate}, an empty segment consists of zero bytes. */
    private static boolean hasRecords(File segment) {
        try (InputStream in = Files.newInputStream(segment.toPath())) {
            byte[] header = in.readNBytes(Records.LOG_OVERHEAD);
            return !Arrays.equals(header, new byte[header.length]);
        } catch (IOException fault) {
            throw DiskAccess.explain(segment.toPath(), fault);
        }
    }

    private static Stream<File> segments(Path folder) {
        return Stream.ofNullable(folder.toFile().listFiles((parent, name) -> name.endsWith(".log")))
                .flatMap(Arrays::stream);
    }
}
