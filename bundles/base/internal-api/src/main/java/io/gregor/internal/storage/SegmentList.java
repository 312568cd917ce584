package io.gregor.internal.storage;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.zip.CRC32C;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.storage.internals.log.LogFileUtils;

/** A file in a log's folder that names segments, one in each line, after a checksum. Immutable; any thread that may block. */
public enum SegmentList {
    /**
     * The segments that the log must have. Kafka's log loader removes each file with this ending, so the list does not
     * outlive the start of a broker that would not keep it up. The loader also undoes an unfinished compaction from
     * the offset in the name on, which is therefore beyond all others.
     */
    EXPECTED(Long.MAX_VALUE + ".segments" + LogFileUtils.CLEANED_FILE_SUFFIX),

    /** The segments that a start has missed. It counts only while the replica is incomplete. */
    MISSING("missing-segments");

    private final String fileName;

    /**
     * One segment.
     *
     * @param endOffset the base offset of the next one; for the last, an offset that it has reached
     * @param bytes the size of its file; 0 for the last, which a truncation can shorten without a trace
     * @param isUploaded whether remote storage has its records too
     */
    public record Segment(long baseOffset, long endOffset, int bytes, boolean isUploaded) {
        private String line() {
            return baseOffset + " " + endOffset + " " + bytes + " " + isUploaded + "\n";
        }

        /** A line may lack the size. */
        private static Segment parse(String line) {
            List<String> words = List.of(line.split(" ", -1));
            return new Segment(
                    Long.parseLong(words.get(0)),
                    Long.parseLong(words.get(1)),
                    words.size() > 3 ? Integer.parseInt(words.get(2)) : 0,
                    Boolean.parseBoolean(words.get(words.size() - 1)));
        }
    }

    SegmentList(String fileName) {
        this.fileName = fileName;
    }

    /** The file of this list in a log's folder. */
    public Path in(Path folder) {
        return folder.resolve(fileName);
    }

    /** Returns no segments if there is no file, and no list if the file is damaged. */
    public Optional<List<Segment>> read(Path folder) throws IOException {
        if (Files.notExists(in(folder))) {
            return Optional.of(List.of());
        }
        String text = Files.readString(in(folder), StandardCharsets.ISO_8859_1);
        String lines = text.substring(text.indexOf('\n') + 1);
        return text.equals(withChecksum(lines))
                ? Optional.of(lines.lines().map(Segment::parse).toList())
                : Optional.empty();
    }

    /** Replaces the file at once. Only {@link #MISSING} is synced. A list without segments has no file. */
    public void write(Path folder, List<Segment> segments) throws IOException {
        boolean syncs = this == MISSING;
        if (segments.isEmpty()) {
            if (Files.deleteIfExists(in(folder)) && syncs) {
                Utils.flushDir(folder);
            }
            return;
        }
        Path next = folder.resolve(fileName + ".tmp" + LogFileUtils.DELETED_FILE_SUFFIX);
        Files.writeString(
                next, withChecksum(segments.stream().map(Segment::line).collect(Collectors.joining())));
        if (syncs) {
            Utils.flushFileIfExists(next);
        }
        Utils.atomicMoveWithFallback(next, in(folder), syncs);
    }

    private static String withChecksum(String lines) {
        CRC32C checksum = new CRC32C();
        checksum.update(lines.getBytes(StandardCharsets.ISO_8859_1));
        return checksum.getValue() + "\n" + lines;
    }
}
