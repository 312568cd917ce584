package io.gregor.tools.demo;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.utils.Utils;

/**
 * One controller and three brokers in a private folder. Shared: the main thread, and the shutdown hook, after whose
 * {@link #stop} no file and no process is created.
 */
final class LocalCluster {
    static final String HOST = "127.0.0.1";
    static final String SESSION_TIMEOUT = "broker.session.timeout.ms=3000";
    static final String HEARTBEAT_INTERVAL = "broker.heartbeat.interval.ms=500";

    private static final SecureRandom RANDOM = new SecureRandom();

    private final Path distribution;
    private final Path folder;
    private final LocalNode controller;
    private final List<LocalNode> brokers;
    private final String clusterId = Uuid.randomUuid().toString();
    private final String secret = randomHex(32);

    @GuardedBy("this")
    private boolean isStopped;

    @GuardedBy("this")
    private boolean hasFolder;

    LocalCluster(Path distribution, Path temporary, int firstPort) {
        this.distribution = distribution;
        folder = temporary.toAbsolutePath().resolve("gregor-demo-" + randomHex(4));
        int[] ports = IntStream.rangeClosed(firstPort, 65_535)
                .filter(LocalCluster::isFree)
                .limit(4)
                .toArray();
        if (ports.length < 4) {
            throw new DemoException(
                    HOST + " has no four free ports from port=" + firstPort + " on; choose a lower --port");
        }
        controller = new LocalNode(LocalNode.CONTROLLER_ID, ports[1], folder);
        brokers = List.of(
                new LocalNode(1, ports[0], folder),
                new LocalNode(2, ports[2], folder),
                new LocalNode(3, ports[3], folder));
    }

    Path folder() {
        return folder;
    }

    List<LocalNode> brokers() {
        return brokers;
    }

    List<LocalNode> nodes() {
        return Stream.concat(Stream.of(controller), brokers.stream()).toList();
    }

    /** The addresses of the brokers that run. */
    String bootstrapServers() {
        return brokers.stream()
                .filter(LocalNode::isStarted)
                .map(LocalNode::address)
                .collect(Collectors.joining(","));
    }

    /** Creates the folder, with a link that keeps the user's commands short, and returns a log file in it for the clients. */
    synchronized PrintStream createFolder() throws IOException {
        requireNotStopped();
        try {
            Files.createDirectory(
                    folder, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        } catch (IOException fault) {
            throw new DemoException("folder=" + folder + " cannot be created; set TMPDIR to a writable directory");
        }
        hasFolder = true;
        Files.createSymbolicLink(folder.resolve("gregor"), distribution.resolve("bin/gregor"));
        return new PrintStream(folder.resolve("clients.log").toFile(), UTF_8);
    }

    synchronized void format(LocalNode node) throws Exception {
        requireNotStopped();
        node.format(
                clusterId,
                List.of(
                        "controller.quorum.voters=" + controller.id() + "@" + controller.address(),
                        "min.insync.replicas=2",
                        "gregor.http.listeners=" + (node.equals(brokers.get(0)) ? "http://" + HOST + ":0" : ""),
                        SESSION_TIMEOUT,
                        HEARTBEAT_INTERVAL,
                        "gregor.cluster.secret=" + secret));
    }

    synchronized void start(LocalNode node) throws IOException {
        requireNotStopped();
        node.start(distribution);
    }

    /** Runs a line in the shell of the first broker, which also has the console, and returns its output. */
    String shell(String line) throws IOException {
        Process shell = new ProcessBuilder("./gregor", "shell", "--home", "broker-1", line)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .start();
        String output = new String(shell.getInputStream().readAllBytes(), UTF_8).strip();
        if (shell.onExit().join().exitValue() != 0) {
            throw new DemoException(line + " has failed: " + output);
        }
        return output;
    }

    /** Kills the nodes, because their data is not used again. */
    synchronized void stop() {
        isStopped = true;
        nodes().forEach(LocalNode::kill);
    }

    /** Does not follow links. */
    synchronized void deleteFolder() throws IOException {
        if (hasFolder) {
            Utils.delete(folder.toFile());
        }
    }

    @GuardedBy("this")
    private void requireNotStopped() {
        if (isStopped) {
            throw new DemoException("the cluster is stopped");
        }
    }

    private static boolean isFree(int port) {
        try (ServerSocket socket = new ServerSocket()) {
            // Elsewhere, this option would hide a server that listens on all interfaces.
            socket.setReuseAddress("Linux".equals(System.getProperty("os.name")));
            socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
            return true;
        } catch (IOException taken) {
            return false;
        }
    }

    private static String randomHex(int sizeBytes) {
        byte[] bytes = new byte[sizeBytes];
        RANDOM.nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }
}
