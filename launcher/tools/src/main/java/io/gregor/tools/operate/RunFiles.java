package io.gregor.tools.operate;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gregor.tools.status.NodeStatus;
import io.gregor.tools.status.Phase;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** What the files in {@code run/} of a home say about its process. It takes no lock, which would refuse a node that starts. Immutable. */
record RunFiles(Path home) {
    private static final String LOCK = "gregor.lock";

    /** After a crash, another program may have got the pid in the lock file. */
    Optional<Long> runningPid() throws IOException {
        long pid;
        try {
            pid = Long.parseLong(read(LOCK));
        } catch (NumberFormatException none) {
            return Optional.empty();
        }
        return arguments(pid).containsAll(List.of("-Dgregor.home=" + home, "io.gregor.launcher.Main"))
                ? Optional.of(pid)
                : Optional.empty();
    }

    /** Call it if no process runs. A clean stop empties the lock file. */
    NodeStatus howItEnded() throws IOException {
        String failure = read("failure");
        if (!failure.isEmpty()) {
            return new NodeStatus(Phase.FAILED, failure);
        }
        return read(LOCK).isEmpty()
                ? new NodeStatus(Phase.NOT_RUNNING, "")
                : new NodeStatus(Phase.DEAD, "the process ended without stopping the node");
    }

    private String read(String name) throws IOException {
        try {
            return new String(Files.readAllBytes(home.resolve("run").resolve(name)), UTF_8).strip();
        } catch (NoSuchFileException none) {
            return "";
        }
    }

    /** On Linux, the JDK reports no arguments if they are longer than a page. */
    private static List<String> arguments(long pid) {
        try {
            byte[] line = Files.readAllBytes(Path.of("/proc/" + pid + "/cmdline"));
            return List.of(new String(line, Charset.forName(System.getProperty("native.encoding"))).split("\0", -1));
        } catch (IOException endedOrNotLinux) {
            return List.of(ProcessHandle.of(pid)
                    .flatMap(process -> process.info().arguments())
                    .orElse(new String[0]));
        }
    }
}
