package io.gregor.junit;

import io.gregor.testkit.Folders;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipal;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Stream;
import java.util.zip.CRC32;

/**
 * Keeps unpacked distributions between runs, since a class archive fits only the files that it was made from. An entry
 * appears by one rename, so several JVMs can share the cache. Immutable.
 *
 * @param user who runs the tests, and must be the only one who can change the cache
 */
record DistributionCache(Path root, UserPrincipal user, Clock clock) {
    static final String PROPERTY = "gregor.junit.cache";

    private static final String ENTRY = "distribution-\\p{XDigit}+-\\d+(\\.[-\\p{XDigit}]{36})?";
    private static final String CLASS_ARCHIVE = "classes-\\w+\\.jsa.*";
    private static final String CONTENTS = "contents.txt";
    private static final int KEPT = 3;
    private static final Duration MAY_BE_IN_USE = Duration.ofDays(1);

    /** Where the cache is; empty if it is switched off, or the user has no home. */
    static Optional<Path> location(Properties system, Map<String, String> environment) {
        String chosen = system.getProperty(PROPERTY, "");
        if (!chosen.isEmpty()) {
            return chosen.equals("none") ? Optional.empty() : Optional.of(Path.of(chosen));
        }
        return Stream.of(
                        Path.of(environment.getOrDefault("XDG_CACHE_HOME", "")),
                        Path.of(system.getProperty("user.home", ""), ".cache"))
                .filter(Path::isAbsolute)
                .map(caches -> caches.resolve("gregor-junit"))
                .findFirst();
    }

    /** Returns the folder with the files of this zip, and unpacks it unless all of them are there. */
    Path unpacked(Supplier<InputStream> zip) throws IOException {
        Path entry = ownRoot().resolve("distribution-" + checksum(zip.get()));
        if (Files.exists(entry) && !isWhole(entry)) {
            Folders.delete(Files.move(entry, temporary(entry), StandardCopyOption.ATOMIC_MOVE));
        }
        if (!Files.exists(entry)) {
            unpack(zip, entry);
        }
        Files.setLastModifiedTime(entry, FileTime.from(clock.instant()));
        deleteOld(root, ENTRY);
        deleteOld(entry.resolve("lib"), CLASS_ARCHIVE);
        return entry;
    }

    private Path ownRoot() throws IOException {
        if (!Files.isDirectory(root)) {
            Files.createDirectories(
                    root, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        }
        Path real = root.toRealPath();
        if (real.toString().contains(File.pathSeparator)) {
            throw new IOException("its path has a colon, which separates Java's class path");
        }
        if (!Files.getOwner(real).equals(user)
                || !Collections.disjoint(
                        Files.getPosixFilePermissions(real), PosixFilePermissions.fromString("----w--w-"))) {
            throw new IOException("other users can write to it");
        }
        return real;
    }

    /** Returns the stream's CRC and length as one word, and closes it. */
    private static String checksum(InputStream in) throws IOException {
        CRC32 checksum = new CRC32();
        long size = 0;
        byte[] buffer = new byte[256 * 1024];
        try (in) {
            for (int count = in.read(buffer); count > 0; count = in.read(buffer)) {
                checksum.update(buffer, 0, count);
                size += count;
            }
        }
        return Long.toHexString(checksum.getValue()) + "-" + size;
    }

    private static Path temporary(Path entry) {
        return Path.of(entry + "." + UUID.randomUUID());
    }

    private static void unpack(Supplier<InputStream> zip, Path entry) throws IOException {
        Path own = Files.createDirectory(temporary(entry));
        try {
            Folders.unzip(zip.get(), own);
            Files.write(own.resolve(CONTENTS), contents(own));
            Files.move(own, entry, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException fault) {
            Folders.delete(own);
            if (!isWhole(entry)) { // otherwise another JVM was quicker
                throw fault;
            }
        }
    }

    /** Whether each file still has its checksum. A disk cleaner or a power loss may have damaged the entry. */
    private static boolean isWhole(Path entry) {
        try {
            List<String> lines = Files.readAllLines(entry.resolve(CONTENTS));
            for (String line : lines) {
                if (!line.equals(line(entry, line.substring(line.indexOf(' ') + 1)))) {
                    return false;
                }
            }
            return !lines.isEmpty();
        } catch (IOException | IllegalArgumentException damaged) {
            return false;
        }
    }

    private static List<String> contents(Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            List<String> lines = new ArrayList<>();
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                lines.add(line(folder, folder.relativize(file).toString()));
            }
            return lines;
        }
    }

    private static String line(Path folder, String file) throws IOException {
        return checksum(Files.newInputStream(folder.resolve(file))) + " " + file;
    }

    static void deleteClassArchives(Path entry) throws IOException {
        try (DirectoryStream<Path> archives = Files.newDirectoryStream(entry.resolve("lib"), "classes-*.jsa")) {
            for (Path archive : archives) {
                Files.deleteIfExists(archive);
            }
        }
    }

    private void deleteOld(Path folder, String names) {
        long beforeMs = clock.instant().minus(MAY_BE_IN_USE).toEpochMilli();
        try (Stream<Path> files = Files.list(folder)) {
            for (Path old : files.filter(file -> file.getFileName().toString().matches(names))
                    .map(file -> Map.entry(file, file.toFile().lastModified()))
                    .sorted(Map.Entry.<Path, Long>comparingByValue().reversed())
                    .skip(KEPT)
                    .filter(dated -> dated.getValue() < beforeMs)
                    .map(Map.Entry::getKey)
                    .toList()) {
                Folders.delete(old);
            }
        } catch (IOException | UncheckedIOException deletedByAnotherJvm) {
            // The next run deletes what is left.
        }
    }
}
