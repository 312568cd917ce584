package io.gregor.replication.internal.partition;

import java.io.IOException;
import java.io.RandomAccessFile;
import org.apache.kafka.storage.internals.log.AbstractIndex;
import org.apache.kafka.storage.internals.log.LogSegment;
import org.apache.kafka.storage.internals.log.UnifiedLog;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Brings the page for the next entry of each index into the page cache, before the first append to an opened log. An index
 * is a sparse, mapped file. If a write misses the cache, Linux fills the disk's whole read-ahead with zeros, which may be
 * megabytes. After a read it starts with a few pages. Shared: any thread.
 */
final class IndexPages {
    private static final Logger LOGGER = LoggerFactory.getLogger(IndexPages.class);

    private volatile boolean areMissing;

    void logOpened() {
        areMissing = true;
    }

    void beforeAppend(UnifiedLog log) {
        if (areMissing) {
            areMissing = false;
            LogSegment active = log.activeSegment();
            try {
                read(active.offsetIndex());
                read(active.timeIndex());
            } catch (IOException e) {
                LOGGER.debug("indexes are not read ahead: directory={}", log.dir(), e);
            }
        }
    }

    private static void read(AbstractIndex index) throws IOException {
        try (RandomAccessFile file = new RandomAccessFile(index.file(), "r")) {
            file.seek(index.sizeInBytes());
            file.read();
        }
    }
}
