package io.gregor.itest;

import static org.awaitility.Awaitility.await;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.Awaitility;

/**
 * A node of the assembled distribution as a process of its own, with its own home directory and ports. The ports stay
 * the same when it is started again. Owned by the test thread.
 */
public final class GregorProcess implements AutoCloseable {
    /** From the start of the process to its first response; generous, since build machines are slow and shared. */
    public static final Duration READY_LIMIT = Duration.ofSeconds(90);

    /** From SIGTERM to the end of the process. */
    public static final Duration STOP_LIMIT = Duration.ofSeconds(60);

    /** A killed broker can register again only after its session expires, which takes 9 seconds by default. */
    public static final String SHORT_SESSION = "broker.session.timeout.ms=3000";

    /** The heartbeat interval for {@link #SHORT_SESSION}. */
    public static final String SHORT_HEARTBEAT = "broker.heartbeat.interval.ms=500";

    /** The assembled distribution. */
    public static final Path DISTRIBUTION = Path.of(System.getProperty("gregor.dist", "../launcher/target/gregor"));

    private static final String JVM_OPTION = "-";

    /** A test's node lives for seconds, so it does without the optimising compiler, G1 and bytecode verification. */
    public static final String SHORT_LIVED_JVM = "-XX:TieredStopAtLevel=1 -XX:-UseG1GC -XX:+UseSerialGC"
            + " -XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote -XX:-PrintWarnings";

    /** By default each of them has 50 partitions, which take longer to create than most tests run. */
    private static final List<String> SMALL_INTERNAL_TOPICS = List.of(
            "offsets.topic.num.partitions=3",
            "transaction.state.log.num.partitions=3",
            "share.coordinator.state.topic.num.partitions=3");

    /** The number of this test JVM among those that run in parallel, from 1. */
    private static final int FORK = Integer.parseInt(System.getProperty("gregor.it.fork", "1"));

    private static final int PORTS_OF_A_FORK = Integer.getInteger("gregor.it.ports", 2_000);
    private static final int FIRST_PORT =
            Integer.getInteger("gregor.it.first.port", 15_000) + (FORK - 1) * PORTS_OF_A_FORK;
    private static final String NO_HTTP = "gregor.http.listeners=";
    private static final int LAST_PORT = FIRST_PORT + PORTS_OF_A_FORK;
    private static final AtomicInteger NEXT_PORT =
            new AtomicInteger(ThreadLocalRandom.current().nextInt(FIRST_PORT, LAST_PORT));

    static {
        // Every test loads this class first. Awaitility's 10 seconds are too short while other nodes start.
        Awaitility.setDefaultTimeout(Duration.ofSeconds(60));
    }

    private final Path home;
    private final String config;
    private final int port;
    private final int controllerPort;
    private final List<String> overrides;
    private Process process;
    private boolean isShared;

    /** The length of {@link #logText} that earlier borrowers of a shared node left. */
    private int earlierLogChars;

    private GregorProcess(Path home, String config, int port, int controllerPort, List<String> overrides) {
        this.home = home;
        this.config = config;
        this.port = port;
        this.controllerPort = controllerPort;
        this.overrides = overrides;
    }

    /**
     * Starts a combined node and waits until it responds. Each override is {@code key=value}, or an option such as
     * {@code -Dname=value} for the node's JVM.
     */
    public static GregorProcess start(Path home, String... overrides) {
        return launch(home, overrides).awaitReady();
    }

    /** Like {@link #start}, but does not wait until the node is ready. */
    public static GregorProcess launch(Path home, String... overrides) {
        return launch("server.properties", home, freePort(), freePort(), overrides);
    }

    /**
     * Launches a node with the given configuration file and ports, and does not wait until it is ready. A node with a
     * single role listens on only one of the ports.
     */
    public static GregorProcess launch(String config, Path home, int port, int controllerPort, String... overrides) {
        GregorProcess node = prepare(config, home, port, controllerPort, overrides);
        node.launchAgain();
        return node;
    }

    /** The same node without a process; {@link #launchFrom} starts one. */
    public static GregorProcess prepare(String config, Path home, int port, int controllerPort, String... overrides) {
        List<String> all = new ArrayList<>(SMALL_INTERNAL_TOPICS);
        all.add("group.initial.rebalance.delay.ms=0");
        all.add("controller.quorum.voters=1@127.0.0.1:" + controllerPort);
        all.add("listeners="
                + switch (config) {
                    case "broker.properties" -> "PLAINTEXT://127.0.0.1:" + port;
                    case "controller.properties" -> "CONTROLLER://127.0.0.1:" + controllerPort;
                    default -> "PLAINTEXT://127.0.0.1:" + port + ",CONTROLLER://127.0.0.1:" + controllerPort;
                });
        all.addAll(Arrays.asList(overrides));
        return new GregorProcess(home, config, port, controllerPort, all);
    }

    /**
     * Returns a different free port at each call. It is below the ephemeral range: otherwise a client of a node that is
     * not up yet could get that port and connect to itself.
     */
    public static int freePort() {
        while (true) {
            int candidate = NEXT_PORT.getAndUpdate(port -> port + 1 < LAST_PORT ? port + 1 : FIRST_PORT);
            if (isFree(candidate)) {
                return candidate;
            }
        }
    }

    private static boolean isFree(int port) {
        try (ServerSocket socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            return socket.isBound();
        } catch (IOException taken) {
            return false;
        }
    }

    /** Starts the process on the same home with the same arguments; returns at once. */
    public void launchAgain() {
        launchFrom(DISTRIBUTION);
    }

    /** Like {@link #launchAgain}, with any release. */
    public void launchFrom(Path distribution) {
        WarmClassArchive.ensure();
        List<String> command = new ArrayList<>(List.of(
                distribution.resolve("bin/gregor").toString(),
                "start",
                distribution.resolve("config").resolve(config).toString(),
                "--home",
                home.toString()));
        // Nodes would fight over the file's HTTP port. An older release refuses the key.
        if (distribution.equals(DISTRIBUTION)
                && config.equals("server.properties")
                && overrides.stream().noneMatch(override -> override.startsWith(NO_HTTP))) {
            command.addAll(List.of("--override", NO_HTTP));
        }
        for (String override : overrides) {
            if (!override.startsWith(JVM_OPTION)) {
                command.addAll(List.of("--override", override));
            }
        }
        process = run(command, home.resolve("console.log"), jvmOptions());
        Runtime.getRuntime().addShutdownHook(new Thread(process::destroyForcibly));
    }

    /** Starts the node again after {@link #stop} or {@link #kill}, and waits until it responds. */
    public void restart() {
        launchAgain();
        awaitReady();
    }

    /** Waits until the broker's listener responds; fails at once if the process ends. */
    public GregorProcess awaitReady() {
        return awaitReady(port);
    }

    /** Waits until the controller's listener responds. */
    public GregorProcess awaitControllerReady() {
        return awaitReady(controllerPort);
    }

    private GregorProcess awaitReady(int answering) {
        try {
            await().atMost(READY_LIMIT)
                    .pollInterval(Duration.ofMillis(50))
                    .failFast("the process ended", () -> !process.isAlive())
                    .until(() -> RawClient.responds(answering));
            return this;
        } catch (RuntimeException notReady) {
            String console = consoleText();
            close();
            throw new IllegalStateException("not ready; its console says:\n" + console, notReady);
        }
    }

    /** Sends SIGTERM, waits for the end and returns the exit status. */
    public int stop() {
        process.destroy();
        return awaitExit();
    }

    /** Sends SIGKILL and waits for the end. */
    public void kill() {
        process.destroyForcibly();
        awaitExit();
    }

    /** Waits until the process ends by itself, and returns its exit status. */
    public int awaitExit() {
        try {
            if (!process.waitFor(STOP_LIMIT.toSeconds(), TimeUnit.SECONDS)) {
                throw new IllegalStateException("does not end; its console says:\n" + consoleText());
            }
            return process.exitValue();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(interrupted);
        }
    }

    /** Runs {@code bin/gregor} with these arguments, waits for its end, and returns what it printed. */
    public static Finished gregor(Path directory, String... arguments) {
        return gregor(DISTRIBUTION, directory, arguments);
    }

    /** Runs {@code bin/gregor} of any release. */
    public static Finished gregor(Path distribution, Path directory, String... arguments) {
        List<String> command =
                new ArrayList<>(List.of(distribution.resolve("bin/gregor").toString()));
        command.addAll(Arrays.asList(arguments));
        try {
            Path output = Files.createTempFile(directory, "command", ".log");
            Process finished = run(command, output, List.of());
            if (!finished.waitFor(STOP_LIMIT.toSeconds(), TimeUnit.SECONDS)) {
                finished.destroyForcibly();
                throw new IllegalStateException(command + " does not end; it says:\n" + Files.readString(output));
            }
            return new Finished(finished.exitValue(), Files.readString(output));
        } catch (IOException fault) {
            throw new UncheckedIOException(fault);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(interrupted);
        }
    }

    /** Sends a command to the socket of the node's shell. */
    public Finished shell(String command) {
        return ShellSocket.call(home, command);
    }

    /** Runs {@code bin/gregor shell} with a command, as a process. */
    public Finished gregorShell(String command) {
        return gregor(home, "shell", "--home", home.toString(), command);
    }

    private List<String> jvmOptions() {
        return overrides.stream().filter(one -> one.startsWith(JVM_OPTION)).toList();
    }

    private static Process run(List<String> command, Path output, List<String> jvmOptions) {
        try {
            Files.createDirectories(output.getParent());
            ProcessBuilder builder = new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.appendTo(output.toFile()));
            Map<String, String> environment = builder.environment();
            environment.put("JAVA_HOME", System.getProperty("java.home"));
            environment.putIfAbsent("GREGOR_HEAP_OPTS", "-Xms256m -Xmx512m -XX:MetaspaceSize=128m");
            environment.putIfAbsent("GREGOR_OPTS", SHORT_LIVED_JVM);
            environment.merge("GREGOR_OPTS", String.join(" ", jvmOptions), (all, own) -> all + " " + own);
            return builder.start();
        } catch (IOException fault) {
            throw new UncheckedIOException(fault);
        }
    }

    /** Where clients connect. */
    public String bootstrap() {
        return "127.0.0.1:" + port;
    }

    public int port() {
        return port;
    }

    public int controllerPort() {
        return controllerPort;
    }

    public Path home() {
        return home;
    }

    /** The process of the latest start. */
    public Process process() {
        return process;
    }

    public long pid() {
        return process.pid();
    }

    /** How many files and sockets the process has open. */
    public long openFiles() {
        try (Stream<Path> open = Files.list(Path.of("/proc", String.valueOf(pid()), "fd"))) {
            return open.count();
        } catch (IOException fault) {
            throw new UncheckedIOException(fault);
        }
    }

    public boolean isAlive() {
        return process.isAlive();
    }

    /** What the process printed, over all its starts. */
    public String consoleText() {
        return text(home.resolve("console.log"));
    }

    /** {@code logs/server.log} over all its starts; of a shared node, since it was borrowed. */
    public String logText() {
        return wholeLog("server.log").substring(earlierLogChars);
    }

    /** The ERROR entries of {@link #logText}, each with its stack trace. */
    public List<String> loggedErrors() {
        return Stream.of(logText().split("\n(?=\\[\\d{4}-)"))
                .filter(entry -> entry.lines().findFirst().orElse("").contains("] ERROR "))
                .toList();
    }

    /** All of a log in {@code logs/}, such as {@code kafka-request.log}, also if it was rolled at the full hour. */
    public String wholeLog(String name) {
        List<Path> rolled;
        String current;
        do {
            rolled = rolledLogs(name);
            current = text(home.resolve("logs").resolve(name));
        } while (!rolled.equals(rolledLogs(name)));
        return rolled.stream().map(GregorProcess::text).collect(Collectors.joining()) + current;
    }

    private List<Path> rolledLogs(String name) {
        File[] files = home.resolve("logs").toFile().listFiles((folder, file) -> file.startsWith(name + "."));
        return Stream.ofNullable(files)
                .flatMap(Stream::of)
                .map(File::toPath)
                .sorted()
                .toList();
    }

    /** Hands it to the next borrower; see {@link SharedNode}. */
    void lend() {
        isShared = true;
        earlierLogChars = wholeLog("server.log").length();
    }

    private static String text(Path file) {
        try {
            return new String(Files.readAllBytes(file), StandardCharsets.UTF_8); // may end within a character
        } catch (NoSuchFileException absent) {
            return "";
        } catch (IOException fault) {
            throw new UncheckedIOException(fault);
        }
    }

    /** Kills the process, which is cheaper than {@link #stop}. A shared node keeps running. */
    @Override
    public void close() {
        if (!isShared) {
            kill();
        }
    }

    /** A command that has ended: its exit status, and what it printed to both streams. */
    public record Finished(int status, String output) {}
}
