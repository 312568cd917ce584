package io.gregor.plugins.internal.update;

import io.gregor.internal.plugin.Updates.Release;
import io.gregor.internal.plugin.Updates.Status;
import io.gregor.plugins.internal.jar.RefusedChangeException;
import io.gregor.shared.disk.SmallFiles;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.utils.Utils;
import org.osgi.framework.Version;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The folder {@code updates/} of the home: a copy of each release that was taken over, and the file {@code applied}
 * with their names, oldest first. {@code bin/gregor start} runs the last one if it is newer than itself. For a
 * restart, the list is written as {@code next}; the script renames it {@code trying}, and the ready node {@code applied}.
 * Owned by the
 * deployer thread; any thread reads the {@link #status}.
 */
final class UpdateStore {
    private static final Logger LOGGER = LoggerFactory.getLogger(UpdateStore.class);
    private static final String APPLIED = "applied";
    private static final String NEXT = "next";
    private static final String TRYING = "trying";

    /** The installation that started this node, and the version of a package that must not replace it yet. */
    private static final String BASE = "base";

    private static final int MOST_KEPT = 3;

    /** A crash must not leave a list that names a deleted copy. */
    private static final Comparator<Path> LIST_FIRST = Comparator.comparing(entry -> !entry.endsWith(APPLIED));

    private final Path directory;
    private final Path ofProcess;
    private final AtomicReference<List<Release>> known;

    /**
     * Forgets the updates that the installed release has overtaken.
     *
     * @param ofProcess the distribution whose launcher runs; its files are never deleted
     * @param installed the distribution whose script has started the node
     * @param known the installed release and the updates; read from disk only if no previous store has filled it
     */
    UpdateStore(Path directory, Path ofProcess, Path installed, AtomicReference<List<Release>> known)
            throws RefusedChangeException, IOException {
        this.directory = directory;
        this.ofProcess = ofProcess;
        this.known = known;
        if (releases().isEmpty()) {
            Distribution first = Distribution.in(installed);
            know(first, ofProcess.equals(installed) ? List.of() : readApplied(first));
        }
    }

    private void know(Distribution installed, List<Distribution> applied) {
        known.set(Stream.concat(Stream.of(installed), applied.stream())
                .map(Distribution::release)
                .toList());
    }

    private List<Distribution> all() {
        return releases().stream()
                .map(one -> new Distribution(one.directory(), Version.parseVersion(one.version())))
                .toList();
    }

    private List<Distribution> applied() {
        return all().stream().skip(1).toList();
    }

    private List<Distribution> readApplied(Distribution installed) throws IOException {
        List<Distribution> found = new ArrayList<>();
        for (String name : names(isTrying() ? TRYING : APPLIED)) {
            try {
                found.add(Distribution.in(directory.resolve(name)));
            } catch (RefusedChangeException gone) {
                LOGGER.debug("an earlier update has been deleted: name={}", name);
            }
        }
        return found.stream().filter(one -> one.isNewerThan(installed)).toList();
    }

    Distribution running() {
        List<Distribution> all = all();
        return all.get(all.size() - 1);
    }

    /** The release before the running one, or the installed one if that copy is no longer kept. */
    Optional<Distribution> previous() {
        List<Distribution> all = all();
        return all.size() == 1 ? Optional.empty() : Optional.of(all.get(all.size() - 2));
    }

    Status status() {
        List<Release> all = releases();
        return new Status(all.get(all.size() - 1), all.get(0), all.size() == 1 ? null : all.get(all.size() - 2));
    }

    /** Copies a release into the store. {@link #tidy} deletes it again unless it has become the running one. */
    Distribution fetch(Path source) throws RefusedChangeException, IOException {
        Files.setPosixFilePermissions(Files.createDirectories(directory), PosixFilePermissions.fromString("rwx------"));
        Path incoming = Files.createTempDirectory(directory, "");
        new UpdateSource(source, incoming).fetch();
        String prefix = Distribution.in(incoming).version() + "-";
        int number = 1;
        while (Files.exists(directory.resolve(prefix + number))) {
            number++;
        }
        return Distribution.in(Files.move(incoming, directory.resolve(prefix + number)));
    }

    /** Makes a fetched release, or the previous one, the running one. Returns when the next start would find that. */
    void commit(Distribution next) throws IOException {
        Files.deleteIfExists(directory.resolve(NEXT));
        know(all().get(0), list(APPLIED, next));
        syncRenames();
    }

    /** Has the next start try a fetched release, or the previous one. */
    void stage(Distribution next) throws IOException {
        Distribution newer = next.isNewerThan(running()) ? next : running();
        write(BASE, List.of(all().get(0).directory().toString(), newer.version().toString()));
        list(NEXT, next);
        syncRenames();
    }

    /** Has the next start run this release again. {@link #BASE} stays, or a newer package would start untried. */
    void unstage() throws IOException {
        if (Files.deleteIfExists(directory.resolve(NEXT))) {
            syncRenames();
            tidy();
        }
    }

    /** Whether another start would fall back on the release before this one. */
    boolean isTrying() {
        return Files.exists(directory.resolve(TRYING));
    }

    /** Makes the tried release that of later starts. Returns false if that cannot be stored. */
    boolean confirm() {
        try {
            Files.move(directory.resolve(TRYING), directory.resolve(APPLIED), StandardCopyOption.ATOMIC_MOVE);
            syncRenames();
            return true;
        } catch (IOException fault) {
            LOGGER.warn(
                    "the update cannot be kept: directory={} reason={}; check the disk", directory, fault.toString());
            return false;
        }
    }

    /** Writes and returns the updates that lead to this release. */
    private List<Distribution> list(String file, Distribution next) throws IOException {
        List<Distribution> all = new ArrayList<>(applied());
        if (next.isNewerThan(running())) {
            sync(next);
            all.add(next);
        } else {
            all.remove(all.size() - 1);
        }
        List<Distribution> kept = List.copyOf(all.subList(Math.max(0, all.size() - MOST_KEPT), all.size()));
        write(
                file,
                kept.stream()
                        .map(one -> String.valueOf(one.directory().getFileName()))
                        .toList());
        return kept;
    }

    private void write(String file, List<String> lines) throws IOException {
        String text = lines.stream().map(line -> line + "\n").collect(Collectors.joining());
        SmallFiles.replaceThrough(directory.resolve(APPLIED + ".tmp"), directory.resolve(file), Utils.utf8(text));
    }

    private List<String> names(String file) throws IOException {
        return Files.exists(directory.resolve(file)) ? Files.readAllLines(directory.resolve(file)) : List.of();
    }

    private void syncRenames() {
        try {
            sync(directory);
        } catch (IOException fault) {
            LOGGER.warn("a power loss may undo the update: directory={} reason={}", directory, fault.toString());
        }
    }

    private void sync(Distribution copy) throws IOException {
        for (Path file : copy.code()) {
            sync(file);
        }
        sync(copy.directory());
        sync(directory);
        sync(directory.resolve(".."));
    }

    private static void sync(Path path) throws IOException {
        try (FileChannel channel = FileChannel.open(path)) {
            channel.force(true);
        }
    }

    /** Deletes what neither this process, nor {@code update:undo}, nor the next start needs. */
    void tidy() {
        if (!Files.isDirectory(directory) || isTrying()) {
            return;
        }
        try (Stream<Path> entries = Files.list(directory)) {
            List<String> staged = names(NEXT);
            for (Path entry : entries.sorted(LIST_FIRST).toList()) {
                if (!isNeeded(entry, staged)) {
                    Utils.delete(entry.toFile());
                }
            }
        } catch (IOException fault) {
            LOGGER.warn("unused updates cannot be deleted: directory={} reason={}", directory, fault.toString());
        }
    }

    private boolean isNeeded(Path entry, List<String> staged) throws IOException {
        if (entry.endsWith(APPLIED)) {
            return !applied().isEmpty();
        }
        boolean isOwn = entry.endsWith(APPLIED + ".tmp")
                || String.valueOf(entry.getFileName()).matches("(\\d+\\.\\d+\\.\\d+-)?\\d+");
        return !isOwn
                || Files.isSameFile(entry, ofProcess)
                || staged.contains(String.valueOf(entry.getFileName()))
                || applied().stream().anyMatch(one -> one.directory().equals(entry));
    }

    private List<Release> releases() {
        return Objects.requireNonNull(known.get());
    }
}
