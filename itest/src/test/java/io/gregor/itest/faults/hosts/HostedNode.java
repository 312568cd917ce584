package io.gregor.itest.faults.hosts;

import io.gregor.itest.Background;
import io.gregor.itest.GregorProcess.Finished;
import io.gregor.itest.ShellSocket;
import io.gregor.itest.cluster.Cluster;
import io.gregor.itest.cluster.Waits;
import io.gregor.itest.faults.Node;
import io.gregor.itest.faults.Part;
import io.gregor.itest.faults.Testbed;
import io.gregor.testkit.Commands;
import io.gregor.testkit.NodeProcess;
import io.gregor.testkit.Program;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** Shared: any thread. A node's process on its host. */
final class HostedNode implements Node {
    /** The run's directory is also mounted here, because the path of a shell's socket has about 100 bytes at most. */
    private static final Path HOMES = Path.of("/run/faults");

    /** The JVM's file in /tmp is named by the pid, which is the same in runs that go on side by side. */
    private static final String NO_SHARED_FILE = "-XX:+PerfDisableSharedMem";

    private final int id;
    private final Testbed testbed;
    private final Program program;
    private final List<Part> parts;
    private final Set<Process> mayEnd = ConcurrentHashMap.newKeySet();
    private final NodeProcess node;
    private boolean isRetired;
    private volatile Instant startedAt = Instant.MAX;

    HostedNode(int id, Testbed testbed, Program program, List<Part> parts) {
        this.id = id;
        this.testbed = testbed;
        this.program = program.shortLived()
                .withEnvironment(Map.of("GREGOR_HEAP_OPTS", Program.SMALL_HEAP)) // LiveHeap's limit depends on it
                .withJvmOptions(List.of(NO_SHARED_FILE))
                .withJvmOptions(LiveHeap.JVM_OPTIONS);
        this.parts = parts;
        node = NodeProcess.in(HOMES.resolve("node-" + id), Network.on(id));
    }

    /** Creates the host and the formatted data directory. */
    void install() {
        Network.addHost(id);
        Commands.sh("mkdir -p %s".formatted(dataDirectory()));
        parts.forEach(part -> part.prepare(this));
        format();
    }

    @Override
    public void format() {
        node.format(program, writeConfig(), Cluster.ID, List.of("--ignore-formatted"));
    }

    @Override
    public synchronized void start() {
        if (isAlive() || isRetired) {
            return;
        }
        startedAt = Instant.now();
        Path config = writeConfig();
        Map<String, String> environment = new HashMap<>();
        parts.forEach(part -> part.environment(this, environment));
        node.start(program.withEnvironment(environment), config, List.of())
                .onExit()
                .thenAccept(this::ended);
    }

    boolean hasRunSince(Instant time) {
        return isAlive() && startedAt.isBefore(time);
    }

    private void ended(Process ended) {
        if (!mayEnd.remove(ended)) {
            testbed.timeline()
                    .finding(
                            "node-ended",
                            "%s ended by itself with status=%s; see node-%s/console.log"
                                    .formatted(this, ended.exitValue(), id));
        }
    }

    private Map<String, String> settings() {
        Map<String, String> settings = NodeSettings.of(this, testbed.voters());
        parts.forEach(part -> part.settings(this, settings));
        return settings;
    }

    @Override
    public List<Path> logDirectories() {
        return Stream.of(settings().get("log.dirs").split(",")).map(Path::of).toList();
    }

    @Override
    public Path metadataDirectory() {
        return Path.of(
                settings().getOrDefault("metadata.log.dir", dataDirectory().toString()));
    }

    private Path writeConfig() {
        Properties properties = new Properties();
        properties.putAll(settings());
        Path config = home().resolve("server.properties");
        try (OutputStream file = Files.newOutputStream(config)) {
            properties.store(file, null);
        } catch (IOException fault) {
            throw new UncheckedIOException(fault);
        }
        return config;
    }

    @Override
    public void kill() {
        if (isAlive()) {
            mayEnd();
            node.kill();
        }
    }

    @Override
    public void stop() {
        if (!isAlive()) {
            return;
        }
        mayEnd();
        node.terminate();
        // A controlled shutdown needs the quorum, which a fault may take away for a while.
        Duration limit = Waits.LIMIT.multipliedBy(2);
        if (!node.endsWithin(limit)) {
            signal("QUIT");
            testbed.timeline().finding("node-hangs", this + " still runs " + limit.toSeconds() + " s after SIGTERM");
        }
    }

    /** From now on, {@link #start} does nothing. */
    synchronized void retire() {
        isRetired = true;
    }

    void signal(String name) {
        node.signal(name);
    }

    @Override
    public void mayEnd() {
        mayEnd.add(node.process());
    }

    @Override
    public boolean isAlive() {
        return node.isAlive();
    }

    @Override
    public long pid() {
        return node.process().pid();
    }

    @Override
    public Finished shell(String command) {
        return Waits.get(Background.supply(() -> ShellSocket.call(home(), command)));
    }

    @Override
    public int id() {
        return id;
    }

    @Override
    public String address() {
        return Network.address(id);
    }

    @Override
    public Path home() {
        return node.home();
    }

    @Override
    public String toString() {
        return "node " + id;
    }
}
