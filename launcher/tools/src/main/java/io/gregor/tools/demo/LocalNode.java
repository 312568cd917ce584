package io.gregor.tools.demo;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gregor.tools.status.StatusProbe;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.metadata.storage.Formatter;
import org.jspecify.annotations.Nullable;

/** A node that runs as a child process. Shared: the main thread, and the shutdown hook; see {@link #kill}. */
final class LocalNode {
    static final int CONTROLLER_ID = 100;

    /** For a quick start in little memory. The last two keep the node from writing a class archive into the distribution. */
    private static final String JVM_OPTIONS = "-Xmx512m -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:MetaspaceSize=128m"
            + " -XX:-UsePerfData -XX:-RecordDynamicDumpInfo -Dgregor.class.archive=";

    /** These are meant for a single node: four cannot share its ports and agents. */
    private static final String DROPPED_VARIABLES =
            "KAFKA_.*|JMX_PORT|GREGOR_(HEAP_OPTS|LOG_.*|CONFIG_DIR)|LOG_DIR|CLASSPATH|EXTRA_ARGS";

    private static final String REFUSAL = "gregor: ";

    private final int id;
    private final int port;
    private final String name;
    private final Path home;
    private final Path config;
    private final Path console;
    private volatile @Nullable Process process;

    /** Whether the current process has opened its listeners. Only the main thread uses it. */
    private boolean hasOpened;

    LocalNode(int id, int port, Path folder) {
        this.id = id;
        this.port = port;
        name = id == CONTROLLER_ID ? "controller" : "broker " + id;
        home = folder.resolve(name.replace(' ', '-'));
        config = home.resolve("server.properties");
        console = home.resolve("console.log");
    }

    int id() {
        return id;
    }

    int port() {
        return port;
    }

    String name() {
        return name;
    }

    String address() {
        return LocalCluster.HOST + ":" + port;
    }

    /** Writes the configuration and formats the log directory. */
    void format(String clusterId, List<String> clusterSettings) throws Exception {
        List<String> settings = new ArrayList<>(List.of(
                "node.id=" + id,
                "process.roles=" + (id == CONTROLLER_ID ? "controller" : "broker"),
                "listeners=" + (id == CONTROLLER_ID ? "CONTROLLER://" : "PLAINTEXT://") + address(),
                "controller.listener.names=CONTROLLER",
                "listener.security.protocol.map=CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT",
                "log.dirs=data"));
        if (id == CONTROLLER_ID) {
            settings.add("default.replication.factor=3");
        }
        settings.addAll(clusterSettings);
        Files.createDirectory(home);
        Files.createFile(config, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        Files.write(config, settings);
        String data = home.resolve("data").toString();
        new Formatter()
                .setPrintStream(new PrintStream(OutputStream.nullOutputStream(), false, UTF_8))
                .setClusterId(clusterId)
                .setNodeId(id)
                .setWriteBootstrapSnapshot(id == CONTROLLER_ID)
                .setControllerListenerName("CONTROLLER")
                .setDirectories(List.of(data))
                .setMetadataLogDirectory(data)
                .run();
    }

    void start(Path distribution) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(
                distribution.resolve("bin/gregor").toString(), "start", config.toString(), "--home", home.toString());
        builder.environment().keySet().removeIf(variable -> variable.matches(DROPPED_VARIABLES));
        builder.environment().merge("GREGOR_OPTS", JVM_OPTIONS, (given, ours) -> ours + " " + given);
        hasOpened = false;
        process = builder.redirectErrorStream(true)
                .redirectOutput(console.toFile())
                .start();
    }

    boolean isStarted() {
        return process != null;
    }

    /** Whether it takes requests, also while it catches up. Asks its shell, since another program may have taken its port. */
    boolean isReady() {
        hasOpened = isStarted() && (hasOpened || StatusProbe.ask(home).phase().hasStarted());
        return hasOpened;
    }

    /** Throws if the node has ended without being killed. */
    void requireNoExit() {
        Process started = process;
        if (started != null && !started.isAlive()) {
            // Lines of the log begin with their time. Any other first line is from a JVM that did not start.
            String reason = output().lines()
                    .filter(line -> line.startsWith(REFUSAL))
                    .findFirst()
                    .or(() -> output().lines().findFirst().filter(line -> !line.startsWith("[")))
                    .map(line -> ": " + line.replaceFirst(REFUSAL, ""))
                    .orElse("");
            throw new DemoException(name + " has ended with status=" + started.exitValue() + reason);
        }
    }

    /** Sends SIGKILL, also to what the start script is running, and waits until the node is gone. Any thread may call it. */
    void kill() {
        Process started = process;
        if (started != null) {
            List<ProcessHandle> children = started.descendants().toList();
            started.destroyForcibly();
            children.forEach(ProcessHandle::destroyForcibly);
            started.onExit().join();
            process = null;
        }
    }

    private String output() {
        try {
            return new String(Files.readAllBytes(console), UTF_8);
        } catch (IOException fault) {
            throw new UncheckedIOException(fault);
        }
    }
}
