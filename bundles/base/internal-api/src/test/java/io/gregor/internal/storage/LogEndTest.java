package io.gregor.internal.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogEndTest {
    /** No hard link reaches from there to another file system. */
    private static final Path SHARED_MEMORY = Path.of("/dev/shm");

    @Test
    void aSegmentThatCannotBeLinkedIsCopied(@TempDir Path directory) throws IOException {
        assumeTrue(Files.isWritable(SHARED_MEMORY));
        Path log = Files.createDirectory(directory.resolve("orders-0"));
        Path first = Files.writeString(log.resolve("0.log"), "stays,goes");
        Path later = Files.writeString(Files.createTempFile(SHARED_MEMORY, "later", ".log"), "goes too");

        String kept;
        try {
            kept = new LogEnd(new TopicPartition("orders", 0), first, 6, List.of(later)).setAside();
        } finally {
            Files.delete(later);
        }

        assertThat(kept).startsWith("keptIn=");
        Path stray = Path.of(kept.substring("keptIn=".length()));
        assertThat(stray.resolve("0.log")).hasContent("goes");
        assertThat(stray.resolve(later.getFileName())).hasContent("goes too");
    }
}
