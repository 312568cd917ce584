package io.gregor.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordingFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClassArchiveTest {
    @Test
    void noArchiveIsWrittenBeforeARestartWithAnotherRelease(@TempDir Path home) throws IOException {
        Path file = home.resolve("classes.jsa");
        Path updates = Files.createDirectory(home.resolve("updates"));
        assertThat(ClassArchive.isWorthWriting(file, home)).isTrue();

        Files.writeString(updates.resolve("next"), "0.4.1-1\n");

        assertThat(ClassArchive.isWorthWriting(file, home)).isFalse();
    }

    @Test
    void anArchiveIsSyncedBeforeItGetsItsName(@TempDir Path lib) throws IOException {
        Path dumped = Files.writeString(lib.resolve("classes.jsa.1"), "classes");
        Files.setPosixFilePermissions(dumped, PosixFilePermissions.fromString("r--r--r--"));

        try (Recording recording = new Recording()) {
            recording.enable("jdk.FileForce").withoutThreshold();
            recording.start();
            ClassArchive.publish(dumped, lib.resolve("classes.jsa"));
            recording.dump(lib.resolve("events.jfr"));
        }

        assertThat(lib.resolve("classes.jsa")).hasContent("classes" + ClassArchive.END);
        assertThat(RecordingFile.readAllEvents(lib.resolve("events.jfr")))
                .map(event -> event.getString("path"))
                .contains(dumped.toString());
    }
}
