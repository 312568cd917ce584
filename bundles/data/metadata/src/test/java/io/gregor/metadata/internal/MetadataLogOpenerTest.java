package io.gregor.metadata.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gregor.internal.storage.StorageFaultException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MetadataLogOpenerTest {
    @Test
    void aWriteThatFailsDuringRecoveryEndsTheStartAndCutsNothing(@TempDir Path directory) throws IOException {
        MetadataLog own = new MetadataLog(directory, 1).epoch(1, 9).commit();
        own.close();
        Path snapshot = own.folder().resolve("00000000000000000010.snapshot");
        Files.deleteIfExists(snapshot);
        Files.createDirectory(snapshot);

        assertThatThrownBy(() -> own.open("broker")).isInstanceOf(StorageFaultException.class);

        Files.delete(snapshot);
        try (own) {
            own.open("broker");
            assertThat(own.log().endOffset().offset()).isEqualTo(10);
        }
    }
}
