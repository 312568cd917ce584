package io.gregor.storage.internal;

import io.gregor.shared.disk.DiskAccess;
import io.gregor.shared.disk.SmallFiles;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.storage.internals.log.LogFileUtils;

/**
 * A crash during a creation leaves logs without a topic id, which would all be set aside as stray. They have never had a
 * record, and are made again. Immutable. Any thread that may block.
 */
final class UnfinishedLogs {
    private UnfinishedLogs() {}

    /** Deletes the folder if it has an empty segment at offset 0, and at most its indexes and an empty file of epochs. */
    static void deleteIfEmpty(Path folder) {
        File directory = folder.toFile();
        File segment = LogFileUtils.logFile(directory, 0);
        File epochs = new File(directory, SmallFiles.LEADER_EPOCHS);
        List<File> ofNewLog = List.of(
                LogFileUtils.offsetIndexFile(directory, 0), LogFileUtils.timeIndexFile(directory, 0), epochs, segment);
        try (Stream<Path> files = Files.list(folder)) {
            if (!Files.isSymbolicLink(folder)
                    && isEmpty(segment)
                    && isEmpty(epochs)
                    && files.map(Path::toFile).allMatch(ofNewLog::contains)) {
                for (File file : ofNewLog) {
                    Files.deleteIfExists(file.toPath());
                }
                Files.delete(folder);
            }
        } catch (IOException fault) {
            throw DiskAccess.explain(folder, fault);
        }
    }

    private static boolean isEmpty(File file) throws IOException {
        return file.isFile() && Files.size(file.toPath()) == 0;
    }
}
