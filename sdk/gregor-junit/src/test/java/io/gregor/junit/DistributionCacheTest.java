package io.gregor.junit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DistributionCacheTest {
    @TempDir
    Path root;

    private Clock clock = Clock.systemUTC();

    @Test
    void aLaterRunFindsItsClassArchiveAndAnotherBuildDoesNot() throws IOException {
        Files.createFile(unpacked("one").resolve("lib/classes-1.jsa"));

        assertThat(unpacked("one").resolve("lib/classes-1.jsa")).exists();
        assertThat(unpacked("two").resolve("lib/classes-1.jsa")).doesNotExist();
    }

    @Test
    void aFileThatIsLostOrChangedComesBack() throws IOException {
        Files.delete(unpacked("one").resolve("lib/a.jar"));
        assertThat(unpacked("one").resolve("lib/a.jar")).hasContent("one");

        Files.writeString(unpacked("one").resolve("lib/a.jar"), "owe");
        assertThat(unpacked("one").resolve("lib/a.jar")).hasContent("one");
    }

    @Test
    void runsThatBeginTogetherShareOneEntry() throws Exception {
        Callable<Path> run = () -> unpacked("one");
        ExecutorService runs = Executors.newCachedThreadPool();
        try {
            for (Future<Path> entry : runs.invokeAll(Collections.nCopies(8, run))) {
                assertThat(entry.get().resolve("lib/a.jar")).hasContent("one");
            }
        } finally {
            runs.shutdown();
        }
        assertThat(root.toFile().list()).hasSize(1);
    }

    @Test
    void keepsTheThreeLastUsedAndThoseOfTheLastDayAndForeignFiles() throws IOException {
        Path foreign = Files.createDirectory(root.resolve("distribution-of-mine"));
        List<Path> entries = new ArrayList<>();
        for (String build : List.of("a", "b", "c", "d", "e")) {
            clock = Clock.offset(clock, Duration.ofHours(1));
            entries.add(unpacked(build));
        }
        assertThat(entries).allMatch(Files::exists);

        clock = Clock.offset(clock, Duration.ofDays(2));
        unpacked("a");

        assertThat(entries).map(Files::exists).containsExactly(true, false, false, true, true);
        assertThat(foreign).exists();
    }

    @Test
    void runsNoCodeThatOtherUsersCanChange() throws IOException {
        assertThatIOException()
                .isThrownBy(() -> new DistributionCache(root, () -> "another", clock).unpacked(zip("one")))
                .withMessageContaining("other users");

        Files.setPosixFilePermissions(root, PosixFilePermissions.fromString("rwxrwxr-x"));
        assertThatIOException().isThrownBy(() -> unpacked("one")).withMessageContaining("other users");
    }

    @Test
    void liesAmongTheUsersCachesUnlessThePropertySaysOtherwise() {
        Properties system = new Properties();
        system.setProperty("user.home", "?");
        assertThat(DistributionCache.location(system, Map.of())).isEmpty();

        system.setProperty("user.home", "/home/a");
        assertThat(DistributionCache.location(system, Map.of())).contains(Path.of("/home/a/.cache/gregor-junit"));
        assertThat(DistributionCache.location(system, Map.of("XDG_CACHE_HOME", "/c")))
                .contains(Path.of("/c/gregor-junit"));

        system.setProperty(DistributionCache.PROPERTY, "none");
        assertThat(DistributionCache.location(system, Map.of())).isEmpty();
    }

    private Path unpacked(String build) throws IOException {
        return new DistributionCache(root, Files.getOwner(root), clock).unpacked(zip(build));
    }

    private static Supplier<InputStream> zip(String build) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            ZipEntry entry = new ZipEntry("lib/a.jar");
            entry.setTime(0);
            zip.putNextEntry(entry);
            zip.write(build.getBytes(UTF_8));
        }
        return () -> new ByteArrayInputStream(bytes.toByteArray());
    }
}
