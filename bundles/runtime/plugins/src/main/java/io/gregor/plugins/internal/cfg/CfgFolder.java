package io.gregor.plugins.internal.cfg;

import io.gregor.plugins.internal.jar.JarIntake;
import io.gregor.plugins.internal.jar.RefusedChangeException;
import io.gregor.plugins.internal.switching.ReplacedPluginDrainer;
import io.gregor.shared.text.Fingerprint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.utils.Time;
import org.jspecify.annotations.Nullable;

/**
 * The {@code .cfg} files in {@code deploy/}, each as it was when it last came to rest. Editors empty or rename a file
 * while they save it, and a plugin must not get its defaults for that moment. Owned by the deployer thread.
 */
final class CfgFolder {
    static final long SETTLE_MS = 200;
    static final long MISSING_MS = 2_000;

    /** FileInstall reports no change of an owner or a mode. */
    private static final long RECHECK_MS = 1_000;

    private static final String MISSING = "";

    private final Path directory;
    private final JarIntake intake;
    private final Time time;
    private final Map<String, Content> byPid = new TreeMap<>();
    private final Map<String, Change> changing = new HashMap<>();

    /** A file's values, or else why it cannot be used. The stamp also differs after a change of its mode. */
    record Content(String stamp, long savedMs, Map<String, String> values, @Nullable RefusedChangeException refusal) {}

    private record Change(String stamp, long dueMs) {}

    CfgFolder(Path directory, JarIntake intake, Time time) {
        this.directory = directory;
        this.intake = intake;
        this.time = time;
    }

    Map<String, Content> byPid() {
        return Collections.unmodifiableMap(byPid);
    }

    Path file(String pid) {
        return directory.resolve(pid + CfgFile.ENDING);
    }

    /** A text that differs after the file of one of these PIDs was saved, added or deleted. */
    String stamp(Collection<String> pids) {
        return Fingerprint.of(byPid.entrySet().stream()
                .filter(one -> pids.contains(one.getKey()))
                .map(one ->
                        one.getKey() + one.getValue().savedMs() + one.getValue().values())
                .collect(Collectors.joining("\n")));
    }

    /** Reads the new files at once, for a plugin that was copied together with them. */
    void readNew() {
        present().stream().filter(pid -> !byPid.containsKey(pid)).forEach(pid -> read(pid, stampOnDisk(pid)));
    }

    void readNow(String pid) {
        changing.remove(pid);
        read(pid, stampOnDisk(pid));
    }

    /** Reads the files that have come to rest. Returns the milliseconds until the next poll is due. */
    long poll() {
        Set<String> pids = new TreeSet<>(present());
        pids.addAll(byPid.keySet());
        changing.keySet().retainAll(pids);
        pids.forEach(this::follow);
        return !changing.isEmpty() ? SETTLE_MS : byPid.isEmpty() ? ReplacedPluginDrainer.NEVER : RECHECK_MS;
    }

    /** Lets any thread ask later which files differ on the disk from what has been read until now. */
    Supplier<List<Path>> unread() {
        Map<String, Content> read = Map.copyOf(byPid);
        return () -> Stream.concat(present().stream(), read.keySet().stream())
                .distinct()
                .filter(pid -> !stampOnDisk(pid)
                        .equals(read.containsKey(pid) ? read.get(pid).stamp() : MISSING))
                .map(this::file)
                .toList();
    }

    private void follow(String pid) {
        String stamp = stampOnDisk(pid);
        Content known = byPid.get(pid);
        Change change = changing.get(pid);
        if (known != null && known.stamp().equals(stamp)) {
            changing.remove(pid);
        } else if (change == null || !change.stamp().equals(stamp)) {
            long waitMs = file(pid).toFile().length() == 0 ? MISSING_MS : SETTLE_MS;
            changing.put(pid, new Change(stamp, time.hiResClockMs() + waitMs));
        } else if (time.hiResClockMs() - change.dueMs() >= 0) {
            changing.remove(pid);
            read(pid, stamp);
        }
    }

    private void read(String pid, String stamp) {
        if (stamp.equals(MISSING)) {
            byPid.remove(pid);
            return;
        }
        Content content = content(file(pid), stamp);
        if (stamp.equals(stampOnDisk(pid))) {
            byPid.put(pid, content);
        }
    }

    private Content content(Path file, String stamp) {
        long savedMs = file.toFile().lastModified();
        try {
            intake.checkOwner(file);
            return new Content(stamp, savedMs, CfgFile.read(file), null);
        } catch (RefusedChangeException why) {
            return new Content(stamp, savedMs, Map.of(), why);
        } catch (IOException fault) {
            return new Content(
                    stamp,
                    savedMs,
                    Map.of(),
                    new RefusedChangeException("it cannot be read: " + fault, "give the node's user read access"));
        }
    }

    private List<String> present() {
        return Stream.of(Objects.requireNonNullElse(directory.toFile().list(), new String[0]))
                .filter(name -> CfgFile.isName(name) && !Files.isDirectory(directory.resolve(name)))
                .map(name -> name.substring(0, name.length() - CfgFile.ENDING.length()))
                .toList();
    }

    private String stampOnDisk(String pid) {
        Path file = file(pid);
        try {
            return new TreeMap<>(Files.readAttributes(file, "unix:ctime,size,ino")) + intake.permissions(file);
        } catch (IOException fault) {
            return Files.notExists(file, LinkOption.NOFOLLOW_LINKS) ? MISSING : fault.toString();
        }
    }
}
