package io.gregor.replication.internal.damage;

import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.utils.Utils;

/**
 * Keeps a copy of a damaged segment in the partition's folder, as {@code <segment>.log.<offset>.damaged}. No log loader
 * reads a file of that name. Immutable.
 */
final class KeptFiles {
    private static final int MAX_FILES = 3;
    private static final long SPARE_BYTES = 64 * 1024 * 1024;
    private static final String SUFFIX = ".damaged";

    private KeptFiles() {}

    /** Whether the copy, a replacement and a new segment fit. A full disk would take all its partitions offline. */
    static boolean hasRoom(PinnedSegment pinned, long damagedBytes) {
        return pinned.log().dir().getUsableSpace() >= 2L * pinned.bytes() + damagedBytes + SPARE_BYTES;
    }

    /** Returns the copy when it is on the disk. One that an interrupted repair has left is the older, and stays. */
    static Path keep(PinnedSegment pinned, Damage first) throws IOException {
        Path kept = pinned.sibling("." + first.offset() + SUFFIX);
        if (Files.exists(kept)) {
            return kept;
        }
        Path partial = pinned.sibling(PinnedSegment.temporarySuffix());
        try {
            try (FileChannel copy =
                    FileChannel.open(partial, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
                FileChannel damaged = pinned.segment().log().channel();
                for (long done = 0; done < pinned.bytes(); ) {
                    long copied = damaged.transferTo(done, pinned.bytes() - done, copy);
                    if (copied <= 0) {
                        throw new PinnedSegment.OutdatedException();
                    }
                    done += copied;
                }
                copy.force(true);
            }
            pinned.whileCurrent(() -> Files.move(partial, kept, StandardCopyOption.ATOMIC_MOVE));
            Utils.flushDir(pinned.log().dir().toPath());
            return kept;
        } finally {
            Files.deleteIfExists(partial);
        }
    }

    /** Deletes the oldest copies of a partition beyond the limit. Call it only while the log has no known damage. */
    static void prune(PinnedSegment pinned) throws IOException {
        List<File> surplus = Stream.ofNullable(pinned.log().dir().listFiles((folder, name) -> name.endsWith(SUFFIX)))
                .flatMap(Arrays::stream)
                .sorted(Comparator.comparingLong(File::lastModified).reversed())
                .skip(MAX_FILES)
                .toList();
        for (File file : surplus) {
            pinned.whileCurrent(() -> Files.deleteIfExists(file.toPath()));
        }
    }
}
