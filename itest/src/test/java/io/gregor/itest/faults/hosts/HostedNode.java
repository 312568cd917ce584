package io.gregor.itest.faults.hosts;

import io.gregor.itest.Background;
import io.gregor.itest.GregorProcess.Finished;
import io.gregor.itest.ShellSocket;
import io.gregor.itest.cluster.Waits;
import io.gregor.itest.faults.Node;
import io.gregor.itest.faults.Part;
import io.gregor.itest.faults.Testbed;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Shared: any thread. A node's process on its host. */
final class HostedNode implements Node {
    /** The run's directory is also mounted here, because the path of a shell's socket has about 100 bytes at most. */
    private static final Path HOMES = Path.of("/run/faults");

    private final int id;
    private final Testbed testbed;
    private final Program program;
    private final List<Part> parts;
    private final Set<Process> mayEnd = ConcurrentHashMap.newKeySet();
    private volatile Process process;
    private boolean isRetired;

    HostedNode(int id, Testbed testbed, Program program, List<Part> parts) {
        this.id = id;
        this.testbed = testbed;
        this.program = program;
        this.parts = parts;
    }

    /** Creates the host and the formatted data directory. */
    void install() {
        Network.addHost(id);
        Commands.run("mkdir -p %s", dataDirectory());
        parts.forEach(part -> part.prepare(this));
        format();
    }

    @Override
    public void format() {
        Commands.run(onHost(program.format(home(), writeConfig())));
    }

    @Override
    public synchronized void start() {
        if (isAlive() || isRetired) {
            return;
        }
        ProcessBuilder command = onHost(program.start(home(), writeConfig()))
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(
                        home().resolve("console.log").toFile()));
        parts.forEach(part -> part.environment(this, command.environment()));
        process = Commands.start(command);
        process.onExit().thenAccept(this::ended);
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

    private ProcessBuilder onHost(List<String> command) {
        ProcessBuilder builder = new ProcessBuilder(
                Stream.concat(Network.on(id).stream(), command.stream()).toList());
        builder.environment().putAll(program.environment());
        return builder;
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
            Waits.get(process.destroyForcibly().onExit());
        }
    }

    @Override
    public void stop() {
        if (!isAlive()) {
            return;
        }
        Process stopping = process;
        mayEnd();
        stopping.destroy();
        // A controlled shutdown needs the quorum, which a fault may take away for a while.
        Duration limit = Waits.LIMIT.multipliedBy(2);
        stopping.onExit()
                .completeOnTimeout(stopping, limit.toSeconds(), TimeUnit.SECONDS)
                .join();
        if (stopping.isAlive()) {
            signal("QUIT");
            testbed.timeline().finding("node-hangs", this + " still runs " + limit.toSeconds() + " s after SIGTERM");
        }
    }

    /** From now on, {@link #start} does nothing. */
    synchronized void retire() {
        isRetired = true;
    }

    void signal(String name) {
        if (isAlive()) {
            Commands.run("kill -s %s %s", name, process.pid());
        }
    }

    @Override
    public void mayEnd() {
        mayEnd.add(process);
    }

    @Override
    public boolean isAlive() {
        return process != null && process.isAlive();
    }

    @Override
    public long pid() {
        return process.pid();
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
        return HOMES.resolve("node-" + id);
    }

    @Override
    public String toString() {
        return "node " + id;
    }
}
