package io.gregor.tools.recover;

import io.gregor.tools.metadata.MetadataFolder;
import io.gregor.tools.options.UsageException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.kafka.common.message.SnapshotFooterRecord;
import org.apache.kafka.common.message.SnapshotHeaderRecord;
import org.apache.kafka.common.metadata.AbortTransactionRecord;
import org.apache.kafka.common.metadata.BeginTransactionRecord;
import org.apache.kafka.common.metadata.EndTransactionRecord;
import org.apache.kafka.common.metadata.NoOpRecord;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.image.MetadataDelta;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.image.MetadataProvenance;
import org.apache.kafka.raft.VoterSet;

/**
 * One node's copy of the metadata, with its records that may not be committed. Another node may have applied such a record, so keeping
 * the record is the safer guess. Owned by the main thread.
 */
final class MetadataCopy {
    private final Path folder;
    private final MetadataImage image;
    private final VoterSet voters;
    private final Optional<MetadataFolder.Tear> tear;
    private final MetadataDelta delta =
            new MetadataDelta.Builder().setImage(MetadataImage.EMPTY).build();

    private long endOffset;
    private int epoch;
    private long changeOffset;
    private long changeMs;
    private boolean hasFooter;

    /** Reads the folder, and refuses a copy that has a gap, or that no quorum has written to. */
    MetadataCopy(Path folder) throws IOException {
        this.folder = folder;
        MetadataFolder files = new MetadataFolder(folder);
        endOffset = files.snapshotId().offset();
        epoch = files.snapshotId().epoch();
        changeOffset = endOffset - 1;
        files.readSnapshot(this::ofSnapshot);
        require(endOffset == 0 || hasFooter, "its latest snapshot is cut off");
        tear = files.readLog(this::ofLog);
        image = delta.apply(MetadataProvenance.EMPTY);
        voters = files.voters();
        require(image.features().metadataVersion().isPresent(), "it has no metadata of a quorum");
    }

    private void require(boolean holds, String fault) {
        if (!holds) {
            throw new UsageException("folder=" + folder + " cannot be used, because " + fault
                    + "; take another node's copy with --from");
        }
    }

    /** The formatter's snapshot ends at offset 0, and the first leader writes its records into the log. */
    private void ofSnapshot(RecordBatch batch) {
        for (Record stored : batch) {
            if (!batch.isControlBatch()) {
                if (endOffset > 0) {
                    delta.replay(MetadataFolder.message(stored));
                }
            } else if (MetadataFolder.control(stored) instanceof SnapshotHeaderRecord header) {
                changeMs = header.lastContainedLogTimestamp();
            } else {
                hasFooter |= MetadataFolder.control(stored) instanceof SnapshotFooterRecord;
            }
        }
    }

    private void ofLog(RecordBatch batch) {
        require(batch.baseOffset() == endOffset, "it lacks the records from offset=" + endOffset + " on");
        endOffset = batch.nextOffset();
        epoch = batch.partitionLeaderEpoch();
        for (Record stored : batch) {
            ApiMessage message = batch.isControlBatch() ? new NoOpRecord() : MetadataFolder.message(stored);
            switch (message) {
                // Only the first records of a cluster are in a transaction, which a later leader repeats if it is
                // aborted.
                case NoOpRecord _, BeginTransactionRecord _, EndTransactionRecord _, AbortTransactionRecord _ -> {}
                default -> {
                    delta.replay(message);
                    changeOffset = stored.offset();
                    changeMs = stored.timestamp();
                }
            }
        }
    }

    MetadataImage image() {
        return image;
    }

    /** Returns the last voters in the copy; none for a static quorum. */
    VoterSet voters() {
        return voters;
    }

    long endOffset() {
        return endOffset;
    }

    int epoch() {
        return epoch;
    }

    /** Returns what an operator compares to find the newest copy. */
    List<String> describe() {
        List<String> lines = new ArrayList<>(List.of(
                "copy         " + folder,
                "reaches      epoch=" + epoch + " offset=" + endOffset,
                "last change  offset=" + changeOffset + " time="
                        + Instant.ofEpochMilli(changeMs).truncatedTo(ChronoUnit.SECONDS),
                "holds        topics=" + image.topics().topicsById().size() + " acls="
                        + image.acls().acls().size() + " brokers="
                        + image.cluster().brokers().keySet().stream().sorted().toList(),
                "voters       " + (voters.isEmpty() ? "those of controller.quorum.voters" : addresses())));
        tear.ifPresent(
                found -> lines.add("damaged      file=" + found.file() + ", so the copy ends before that file does"));
        return lines;
    }

    private String addresses() {
        return voters.voterIds().stream()
                .sorted()
                .flatMap(id -> Utils.toList(voters.listeners(id).votersRecordEndpoints()).stream()
                        .map(at -> id + "@" + at.name() + "://" + Utils.formatAddress(at.host(), at.port())))
                .collect(Collectors.joining(" "));
    }
}
