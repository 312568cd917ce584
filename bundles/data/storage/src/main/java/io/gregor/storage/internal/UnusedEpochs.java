package io.gregor.storage.internal;

import io.gregor.shared.disk.SmallFiles;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.apache.kafka.storage.internals.log.LogFileUtils;

/**
 * Removes the epoch that was written for a new log whose first record has not come. Loading the log would do that with
 * two syncs. This needs none: if a crash brings the epoch back, the log is still empty, because the file is replaced
 * before its first record. Immutable. Any thread that may block, before the log is loaded.
 */
final class UnusedEpochs {
    private static final String FIRST_SEGMENT = "00000000000000000000.log";

    /** Version 0, one entry, and epoch 0 at offset 0. */
    private static final String FIRST_EPOCH = "0\n1\n0 0\n";

    /**
     * Version 0 and no entry, in as many bytes. A crash cannot tear one sector, whereas a new length is a second write,
     * and freeing the file's block can take as long as a sync.
     */
    private static final String NO_EPOCH = "0\n00000\n";

    private UnusedEpochs() {}

    static void removeFrom(Path folder) throws IOException {
        Path epochs = folder.resolve(SmallFiles.LEADER_EPOCHS);
        if (epochs.toFile().length() == FIRST_EPOCH.length()
                && Files.readString(epochs).equals(FIRST_EPOCH)
                && hasNeverHadARecord(folder.toFile())) {
            Files.writeString(epochs, NO_EPOCH, StandardOpenOption.WRITE);
        }
    }

    private static boolean hasNeverHadARecord(File folder) throws IOException {
        File[] segments = folder.listFiles((parent, name) -> name.contains(LogFileUtils.LOG_FILE_SUFFIX));
        return segments != null
                && segments.length == 1
                && segments[0].getName().equals(FIRST_SEGMENT)
                && Files.size(segments[0].toPath()) == 0;
    }
}
