package io.gregor.metadata.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.apache.kafka.metadata.storage.Formatter;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MetadataFilesTest {
    @TempDir
    Path directory;

    private Path folder;
    private Path snapshot;
    private MetadataFiles files;

    @BeforeEach
    void format() throws Exception {
        new Formatter()
                .setPrintStream(new PrintStream(OutputStream.nullOutputStream()))
                .setNodeId(1)
                .setClusterId("c")
                .setControllerListenerName("CONTROLLER")
                .setWriteBootstrapSnapshot(true)
                .setMetadataLogDirectory(directory.toString())
                .addDirectory(directory.toString())
                .run();
        folder = directory.resolve("__cluster_metadata-0");
        snapshot = folder.resolve("00000000000000000000-0000000000.checkpoint");
        assertThat(snapshot.toFile().setWritable(true)).isTrue(); // Kafka makes it read-only
        files = new MetadataFiles(folder);
        files.check();
        files.checkBootstrap();
    }

    @Test
    void namesASnapshotThatIsCutOffAnywhere() throws IOException {
        byte[] whole = Files.readAllBytes(snapshot);
        for (int length = 0; length < whole.length; length++) {
            Files.write(snapshot, Arrays.copyOf(whole, length));

            assertThatThrownBy(files::check).hasMessageStartingWith("file is damaged: file=" + snapshot);
        }
    }

    @Test
    void namesASnapshotWithAFlippedBit() throws IOException {
        byte[] bytes = Files.readAllBytes(snapshot);
        bytes[bytes.length / 2] ^= 1;
        Files.write(snapshot, bytes);

        assertThatThrownBy(files::check).hasMessageContaining(snapshot + " is cut off or malformed");
    }

    @Test
    void advisesToDropASnapshotOnlyIfTheLogHasItsRecords() throws IOException {
        Path latest = Files.write(folder.resolve("00000000000000000090-0000000001.checkpoint"), new byte[300]);
        Files.writeString(folder.resolve("00000000000000000050.log"), "records");
        assertThatThrownBy(files::check).hasMessageContaining(latest + " is filled with zero bytes: restore");

        Files.copy(snapshot, folder.resolve("00000000000000000060-0000000001.checkpoint"));
        assertThatThrownBy(files::check).hasMessageContaining("still has its records");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "\0\0\0", "{\"leaderId\":1,"})
    void namesTheQuorumStateAndTheBootstrapFile(String content) throws IOException {
        Path state = Files.writeString(folder.resolve("quorum-state"), content);
        Path bootstrap = Files.writeString(directory.resolve("bootstrap.checkpoint"), content);

        assertThatThrownBy(files::check).hasMessageContainingAll("file=" + state, "delete it");
        assertThatThrownBy(files::checkBootstrap).hasMessageContaining("file=" + bootstrap);
    }

    @ParameterizedTest
    @ValueSource(strings = {"partition.metadata", "leader-epoch-checkpoint"})
    void deletesWhatTheLogWritesAgain(String name) throws IOException {
        Path file = Files.write(folder.resolve(name), new byte[20]);

        files.check();

        assertThat(file).doesNotExist();
    }
}
