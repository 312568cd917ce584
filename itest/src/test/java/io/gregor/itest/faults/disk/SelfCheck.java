package io.gregor.itest.faults.disk;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.SYNC;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.catchIOException;

import io.gregor.itest.Background;
import io.gregor.itest.cluster.Waits;
import io.gregor.itest.faults.Schedule;
import io.gregor.itest.faults.disk.FaultyDisk.State;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel.MapMode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Future;
import org.apache.kafka.common.utils.Utils;

/**
 * Owned by the main thread. Tests the file system before each run. One that loses nothing would let any node pass, and
 * one that loses too much would blame a correct node.
 */
record SelfCheck(FaultyDisk disk, Path directory) {
    static void run(Path program, Path directory) throws IOException {
        try (FaultyDisk disk = new FaultyDisk(program, Files.createDirectories(directory))) {
            SelfCheck check = new SelfCheck(disk, directory);
            check.losesOnlyUnsyncedWrites();
            check.tearsAnAppendAfterATruncation();
            check.losesOnlyUnsyncedPagesOfAMappedFile();
            check.listsAndDeletesAFolderWithAnOpenFile();
            check.refusesWritesWhile(State.FULL);
            check.refusesWritesWhile(State.READ_ONLY);
            check.refusesWritesWhile(State.FAILING);
            check.syncsAgainAfterARepair();
            check.holdsBackTheWritesOfOneFolder();
        }
        Utils.delete(directory.toFile());
    }

    private void losesOnlyUnsyncedWrites() throws IOException {
        Path appended = Files.writeString(synced("appended"), " and more", APPEND);
        Path overwritten = Files.writeString(synced("overwritten"), "XX", WRITE);
        Path renamed = Files.move(Files.writeString(directory.resolve("new"), "text"), directory.resolve("renamed"));
        assertThat(appended).hasContent("synced and more");

        assertThat(disk.losePower(0)).endsWith("files=3");

        assertThat(appended).hasContent("synced");
        assertThat(overwritten).hasContent("synced");
        assertThat(renamed).isEmptyFile();
    }

    private void tearsAnAppendAfterATruncation() throws IOException {
        Path log = Files.writeString(synced("log"), " and more", APPEND);
        try (RandomAccessFile file = new RandomAccessFile(log.toFile(), "rw")) {
            file.setLength(4);
        }
        Files.writeString(log, "12345678", APPEND);

        disk.losePower(50);

        assertThat(log).hasContent("sync1234");
    }

    private void losesOnlyUnsyncedPagesOfAMappedFile() throws IOException {
        Path index = directory.resolve("index");
        try (RandomAccessFile file = new RandomAccessFile(index.toFile(), "rw")) {
            MappedByteBuffer pages = file.getChannel().map(MapMode.READ_WRITE, 0, 10_000);
            pages.put("synced".getBytes(UTF_8));
            pages.force();
            pages.put("x".repeat(9000).getBytes(UTF_8));
        }

        assertThat(disk.losePower(0)).isEqualTo("lostBytes=10000 files=1");

        assertThat(index).hasContent("synced" + "\0".repeat(9994));
    }

    private void listsAndDeletesAFolderWithAnOpenFile() throws IOException {
        Path folder = Files.createDirectory(directory.resolve("folder"));
        for (int i = 0; i < 50; i++) {
            Files.createFile(folder.resolve("x".repeat(200) + i));
        }
        try (RandomAccessFile open = new RandomAccessFile(synced("folder/open").toFile(), "r")) {
            assertThat(folder.toFile().list()).hasSize(51);

            Utils.delete(folder.toFile());

            assertThat(folder).doesNotExist();
            assertThat(open.readLine()).isEqualTo("synced");
        }
    }

    private void refusesWritesWhile(State state) throws IOException {
        Path file = synced(state.word);
        Path other = synced("other");
        try (RandomAccessFile open = new RandomAccessFile(file.toFile(), "rw")) {
            disk.become(state);

            open.seek(open.length());
            assertThatIOException().isThrownBy(() -> open.writeBytes("more"));
            assertThatIOException().isThrownBy(() -> Files.createFile(directory.resolve("refused")));
            assertThat(directory.toFile().getUsableSpace() == 0).isEqualTo(state == State.FULL);
            assertThat(other.toFile().delete()).isEqualTo(state == State.FULL);
            if (state == State.FAILING) {
                assertThatIOException().isThrownBy(() -> Files.readString(other));
            } else {
                assertThat(file).hasContent("synced");
            }
        }
        disk.repair();
        assertThat(Files.writeString(file, " again", APPEND)).hasContent("synced again");
    }

    private void syncsAgainAfterARepair() throws IOException {
        try (RandomAccessFile file = new RandomAccessFile(synced("mapped").toFile(), "rw")) {
            file.getChannel().map(MapMode.READ_WRITE, 0, 1).put((byte) 1);
            disk.become(State.FAILING);
            // Closing writes the page back, which fails.
            catchIOException(file::close);
        }

        disk.repair();

        assertThat(synced("mapped")).hasContent("synced");
    }

    private void holdsBackTheWritesOfOneFolder() throws IOException {
        Files.createDirectory(directory.resolve("hung"));
        Path file = synced("hung/file");
        disk.hang("hung");
        Future<Void> write = Background.run(() -> {
            try {
                Files.writeString(file, " late", APPEND);
            } catch (IOException fault) {
                throw new UncheckedIOException(fault);
            }
        });
        try {
            Schedule.pass(Duration.ofMillis(200));
            assertThat(synced("not-hung")).hasContent("synced");
            assertThat(write).isNotDone();
        } finally {
            disk.resume();
        }
        Waits.get(write);
        assertThat(file).hasContent("synced late");
    }

    private Path synced(String name) throws IOException {
        return Files.writeString(directory.resolve(name), "synced", CREATE, WRITE, SYNC);
    }
}
