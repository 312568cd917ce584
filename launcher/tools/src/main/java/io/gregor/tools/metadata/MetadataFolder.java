package io.gregor.tools.metadata;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.kafka.common.errors.CorruptRecordException;
import org.apache.kafka.common.message.VotersRecord;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.metadata.MetadataRecordSerde;
import org.apache.kafka.raft.ControlRecord;
import org.apache.kafka.raft.VoterSet;
import org.apache.kafka.server.common.OffsetAndEpoch;
import org.apache.kafka.snapshot.SnapshotPath;
import org.apache.kafka.snapshot.Snapshots;

/**
 * Reads the latest snapshot in the folder of a metadata log, and the log after that snapshot. The files are not locked, so the node may be
 * running; a batch that the node has partly written is left out. Owned by the main thread.
 */
public final class MetadataFolder {
    private static final int OFFSET_DIGITS = 20;

    private final List<Path> files;
    private final Optional<Path> snapshot;
    private VoterSet voters = VoterSet.empty();

    /** A damaged batch in the last segment, as a crash leaves it. Immutable. */
    public record Tear(Path file, CorruptRecordException cause) {}

    /** Lists the folder. */
    public MetadataFolder(Path folder) throws IOException {
        try (Stream<Path> all = Files.list(folder)) {
            files = all.sorted().toList();
        }
        snapshot = named("\\d{20}-\\d+\\.checkpoint").reduce((_, later) -> later);
    }

    private Stream<Path> named(String pattern) {
        return files.stream().filter(file -> String.valueOf(file.getFileName()).matches(pattern));
    }

    /** Returns where the latest snapshot ends; offset 0 if there is none. */
    public OffsetAndEpoch snapshotId() {
        return snapshot.flatMap(Snapshots::parse).map(SnapshotPath::snapshotId).orElse(Snapshots.BOOTSTRAP_SNAPSHOT_ID);
    }

    /** Passes on the batches of the latest snapshot. */
    public void readSnapshot(Consumer<RecordBatch> each) throws IOException {
        if (snapshot.isPresent()) {
            read(snapshot.get(), 0, each);
        }
    }

    /** Passes on the batches after the latest snapshot, up to a tear. Damage in an earlier segment throws. */
    public Optional<Tear> readLog(Consumer<RecordBatch> each) throws IOException {
        long fromOffset = snapshotId().offset();
        List<Path> segments = named("\\d{20}\\.log").toList();
        for (int i = 0; i < segments.size() - 1; i++) {
            if (offset(segments.get(i + 1)) > fromOffset) {
                read(segments.get(i), fromOffset, each);
            }
        }
        try {
            if (!segments.isEmpty()) {
                read(segments.getLast(), fromOffset, each);
            }
            return Optional.empty();
        } catch (CorruptRecordException damaged) {
            return Optional.of(new Tear(segments.getLast(), damaged));
        }
    }

    /** Returns the last voters that have been read; none for a static quorum. */
    public VoterSet voters() {
        return voters;
    }

    /** Parses a record of a batch that is no control batch. */
    public static ApiMessage message(Record stored) {
        return MetadataRecordSerde.INSTANCE
                .read(new ByteBufferAccessor(stored.value()), stored.valueSize())
                .message();
    }

    /** Parses a record of a control batch. */
    public static ApiMessage control(Record stored) {
        return ControlRecord.of(stored.key(), stored.value()).message();
    }

    private static long offset(Path file) {
        return Long.parseLong(String.valueOf(file.getFileName()).substring(0, OFFSET_DIGITS));
    }

    private void read(Path file, long fromOffset, Consumer<RecordBatch> each) throws IOException {
        try (FileChannel channel = FileChannel.open(file)) {
            ByteBuffer content = channel.map(FileChannel.MapMode.READ_ONLY, 0, channel.size());
            for (RecordBatch batch : MemoryRecords.readableRecords(content).batches()) {
                if (batch.baseOffset() >= fromOffset) {
                    batch.ensureValid();
                    if (batch.isControlBatch()) {
                        batch.forEach(this::noteVoters);
                    }
                    each.accept(batch);
                }
            }
        }
    }

    private void noteVoters(Record stored) {
        if (control(stored) instanceof VotersRecord record) {
            voters = VoterSet.fromVotersRecord(record);
        }
    }
}
