package io.gregor.replication.internal.partition;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.storage.internals.log.LogFileUtils;
import org.apache.kafka.storage.internals.log.ProducerStateManager;
import org.apache.kafka.storage.internals.log.UnifiedLog;

/** Gives a log the producer state of records that it does not have. Immutable. */
public final class ProducerSnapshots {
    private ProducerSnapshots() {}

    /** Loads the content of a snapshot file into an empty log that ends at the snapshot's offset. */
    public static void install(UnifiedLog log, byte[] snapshot) throws IOException {
        long offset = log.logEndOffset();
        ProducerStateManager producers = log.producerStateManager();
        // drops the empty snapshot at this offset; otherwise the reload below would delete the new file
        producers.truncateFullyAndStartAt(0);
        Path file = LogFileUtils.producerSnapshotFile(log.dir(), offset).toPath();
        Files.write(file, snapshot);
        Utils.flushFileIfExists(file);
        producers.truncateFullyAndReloadSnapshots();
        log.loadProducerState(offset);
    }
}
