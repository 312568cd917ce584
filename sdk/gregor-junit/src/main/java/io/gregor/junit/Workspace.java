package io.gregor.junit;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.gregor.testkit.Folders;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;

/**
 * The temporary directory of this JVM's clusters, and the process that cleans up after them. That process waits for the end
 * of a pipe from this JVM, so it also acts after SIGKILL. Shared: any thread.
 */
final class Workspace {
    /**
     * Each line has the pids of all living nodes. With job control, the subshell gets a process group of its own, and so
     * survives a signal to that of the build.
     */
    private static final String CLEANER =
            """
            set -m
            (
              trap '' HUP INT TERM
              pids=
              while read -r line; do pids=$line; done
              kill -s KILL $pids
              for attempt in 1 2 3 4 5; do rm -rf -- "$@" && exit; sleep 1; done
            ) &
            wait
            """;

    /** The path of a shell's socket has about 100 bytes at most. */
    private static final int MAX_PARENT_CHARS = 30;

    /** A sync costs nothing there. A container often has only 64 MB of it. */
    private static final Path MEMORY = Path.of("/dev/shm");

    private static final long MIN_MEMORY_BYTES = 4L << 30;

    private final Path directory;

    /** Holds the nodes' log directories. It is the other directory, or in memory. */
    private final Path data;

    private final Process cleaner;
    private final WireLoader loader;
    private final AtomicInteger clusters = new AtomicInteger();

    @GuardedBy("this")
    private final List<Process> nodes = new ArrayList<>();

    Workspace() throws IOException {
        if (File.separatorChar != '/') {
            throw new IllegalStateException(
                    "os.name=" + System.getProperty("os.name") + " cannot run Gregor; run the test in WSL");
        }
        Path parent = Path.of(System.getProperty("java.io.tmpdir")).toRealPath();
        directory = Files.createTempDirectory(
                parent.toString().length() > MAX_PARENT_CHARS ? Path.of("/tmp") : parent, "gregor-");
        data = hasMemory() ? Files.createTempDirectory(MEMORY, "gregor-") : directory;
        try {
            cleaner = new ProcessBuilder(
                            "bash", "-c", CLEANER, "gregor-junit-cleaner", directory.toString(), data.toString())
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start();
        } catch (IOException missing) {
            Files.delete(directory);
            Files.deleteIfExists(data);
            throw new IllegalStateException("Gregor's nodes need bash on the PATH; install it", missing);
        }
        Folders.unzip(
                Objects.requireNonNull(Workspace.class.getResourceAsStream("gregor.zip"), "gregor.zip"),
                distribution());
        loader = new WireLoader(distribution());
    }

    private static boolean hasMemory() {
        return !Boolean.getBoolean("gregor.junit.disk")
                && Files.isWritable(MEMORY)
                && MEMORY.toFile().getUsableSpace() >= MIN_MEMORY_BYTES;
    }

    /** Gives a home its {@code data}, as a link if that is in memory. */
    void createData(Path home) throws IOException {
        Path link = home.resolve("data");
        Path real = Files.createDirectories(data.resolve(directory.relativize(link)));
        if (!real.equals(link)) {
            Files.createSymbolicLink(link, real);
        }
    }

    void deleteCluster(Path folder) throws IOException {
        if (!data.equals(directory)) {
            Folders.delete(data.resolve(folder.getFileName()));
        }
        Folders.delete(folder);
    }

    Path distribution() {
        return directory.resolve("gregor");
    }

    WireLoader loader() {
        return loader;
    }

    Path newClusterFolder() throws IOException {
        return Files.createDirectory(directory.resolve("cluster-" + clusters.incrementAndGet()));
    }

    /** An ended node is taken off the list at once, because another process may get its pid. */
    synchronized void watch(Process node) {
        nodes.add(node);
        tellCleaner();
        var unused = node.onExit().thenRun(this::tellCleaner);
    }

    private synchronized void tellCleaner() {
        nodes.removeIf(node -> !node.isAlive());
        String pids = nodes.stream().map(node -> Long.toString(node.pid())).collect(Collectors.joining(" ", "", "\n"));
        try {
            cleaner.getOutputStream().write(pids.getBytes(UTF_8));
            cleaner.getOutputStream().flush();
        } catch (IOException gone) {
            nodes.forEach(Process::destroyForcibly);
        }
    }

    /** Has the cleaner act now, and waits for it. */
    void close() {
        try {
            cleaner.getOutputStream().close();
            cleaner.onExit().join();
        } catch (IOException fault) {
            throw new UncheckedIOException(fault);
        }
    }
}
