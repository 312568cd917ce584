package io.gregor.metadata.internal;

import io.gregor.internal.storage.StorageFaultException;
import io.gregor.shared.disk.DiskAccess;
import io.gregor.shared.disk.SmallFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.FileRecords;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.metadata.bootstrap.BootstrapMetadata;
import org.apache.kafka.raft.FileQuorumStateStore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks the files of the metadata log before Raft opens them, whose own errors do not name the file. Immutable.
 *
 * @param folder the folder of the metadata log
 */
record MetadataFiles(Path folder) {
    private static final Logger LOGGER = LoggerFactory.getLogger(MetadataFiles.class);
    private static final int OFFSET_DIGITS = 20;
    private static final String SNAPSHOT = "\\d{20}-\\d{10}\\.checkpoint";
    private static final String SEGMENT = "\\d{20}\\.log";

    /** Deletes damaged files that opening the log writes again, and throws {@link StorageFaultException} for others. */
    void check() throws IOException {
        DiskAccess.requireUsableLog(folder);
        SmallFiles.requireIntact(
                folder.resolve(FileQuorumStateStore.DEFAULT_FILE_NAME),
                file -> new FileQuorumStateStore(file.toFile()).readElectionState(),
                "delete it; it holds this node's last vote, so start one of several controllers only while the others"
                        + " have a leader");
        List<Path> snapshots = list(SNAPSHOT);
        if (!snapshots.isEmpty()) {
            SmallFiles.requireIntact(
                    snapshots.get(snapshots.size() - 1),
                    MetadataFiles::parseSnapshot,
                    isLatestRedundant(snapshots)
                            ? "move this snapshot out of the folder; the metadata log still has its records"
                            : "restore this snapshot from a backup, or replace it by the latest one of a controller");
        }
        deleteIfDamaged(SmallFiles.PARTITION_METADATA, SmallFiles::topicId);
        deleteIfDamaged(SmallFiles.LEADER_EPOCHS, SmallFiles::parseLeaderEpochs);
    }

    /** Checks the file in which older versions of Kafka's formatter leave the first records for a controller. */
    void checkBootstrap() {
        SmallFiles.requireIntact(
                folder.resolveSibling("bootstrap.checkpoint"),
                BootstrapMetadata::fromCheckpointFile,
                "delete it if the cluster has run before; otherwise empty the directory, which deletes all data in it,"
                        + " and format it again");
    }

    /** Throws a {@link StorageFaultException} if recovery, which cuts at a damaged batch, would lose committed records. */
    void checkCommitted() throws IOException {
        long committed = CommittedOffset.stored(folder);
        long inSnapshots =
                list(SNAPSHOT).stream().mapToLong(MetadataFiles::offset).max().orElse(0);
        if (committed <= inSnapshots) {
            return;
        }
        long end = 0;
        Path last = folder;
        for (Path segment : list(SEGMENT)) {
            if (offset(segment) > Math.max(end, inSnapshots)) {
                break;
            }
            last = segment;
            ValidPart valid = validPart(segment);
            end = valid.endOffset();
            if (!valid.isAll()) {
                break;
            }
        }
        end = Math.max(end, inSnapshots);
        if (end < committed) {
            throw new StorageFaultException("metadata log is damaged or incomplete: file=" + last + " is usable up to"
                    + " offset=" + end + ", but offset=" + committed
                    + " was committed, and this is the only controller;"
                    + " nothing was cut: run gregor recover --from with a broker's copy of the folder"
                    + " (docs/operate/lost-quorum.md); to lose the topics, users and ACLs that were created in"
                    + " between, delete "
                    + folder.resolve(CommittedOffset.FILE_NAME));
        }
    }

    /** The end of a segment's batches before the first damaged one. For a wrong offset, recovery may empty the segment. */
    private record ValidPart(long endOffset, boolean isAll) {}

    private static ValidPart validPart(Path segment) throws IOException {
        long end = offset(segment);
        try (FileChannel channel = FileChannel.open(segment)) {
            ByteBuffer content = channel.map(FileChannel.MapMode.READ_ONLY, 0, channel.size());
            long validBytes = 0;
            for (RecordBatch batch : MemoryRecords.readableRecords(content).batches()) {
                batch.ensureValid();
                if (batch.baseOffset() != end) {
                    return new ValidPart(offset(segment), false);
                }
                end = batch.nextOffset();
                validBytes += batch.sizeInBytes();
            }
            return new ValidPart(end, validBytes == channel.size());
        } catch (KafkaException damaged) {
            return new ValidPart(end, false);
        }
    }

    /** Whether the log reaches back to offset 0 or to the previous snapshot. */
    private boolean isLatestRedundant(List<Path> snapshots) throws IOException {
        List<Path> segments = list(SEGMENT);
        long previous = snapshots.size() > 1 ? offset(snapshots.get(snapshots.size() - 2)) : 0;
        return !segments.isEmpty() && Files.size(segments.get(0)) > 0 && offset(segments.get(0)) <= previous;
    }

    private void deleteIfDamaged(String name, SmallFiles.Parser parser) throws IOException {
        Path file = folder.resolve(name);
        Optional<String> damage = SmallFiles.damage(file, parser);
        if (damage.isPresent()) {
            LOGGER.warn("damaged file is rebuilt, nothing is lost: file={} {}", file, damage.get());
            Files.delete(file);
        }
    }

    private List<Path> list(String pattern) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> file.toFile().getName().matches(pattern))
                    .sorted()
                    .toList();
        }
    }

    private static long offset(Path file) {
        return Long.parseLong(file.toFile().getName().substring(0, OFFSET_DIGITS));
    }

    /** A snapshot that is cut off between two batches has valid checksums, but no footer. */
    private static void parseSnapshot(Path file) throws IOException {
        FileRecords records = FileRecords.open(file.toFile(), false);
        try {
            boolean isComplete = false;
            for (RecordBatch batch : records.batches()) {
                batch.ensureValid();
                isComplete = batch.isControlBatch()
                        && ControlRecordType.parse(batch.iterator().next().key()) == ControlRecordType.SNAPSHOT_FOOTER;
            }
            if (!isComplete) {
                throw new IOException("snapshot has no footer: file=" + file);
            }
        } finally {
            records.channel().close();
        }
    }
}
