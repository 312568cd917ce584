package io.gregor.itest.longrun.migration;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.itest.Background;
import io.gregor.itest.GregorProcess;
import io.gregor.itest.cluster.Cluster;
import io.gregor.testkit.Commands;
import io.gregor.testkit.Program;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import org.apache.kafka.common.Uuid;

/** Owned by the test thread. What the page starts from: three machines that run Kafka, and have Gregor installed. */
final class Site implements AutoCloseable {
    private static final List<String> LAUNCHERS = List.of(
            "server-start", "server-stop", "storage", "configs", "topics", "leader-election", "metadata-quorum");

    /** Each node runs Gregor once, so a class data archive would be written in vain. */
    private static final String GREGOR_JVM = Program.SHORT_LIVED_JVM + " -Xshare:auto";

    private final Path directory;
    private final Security security;
    private final Map<Integer, String> brokers = freeAddresses();
    private final Map<Integer, String> controllers = freeAddresses();
    private final List<Machine> machines;

    Site(Path directory, Path kafkaLibs, Security security) {
        this.directory = directory;
        this.security = security;
        Path gregor = GregorProcess.DISTRIBUTION.toAbsolutePath();
        Map<String, String> variables = Map.of(
                "PATH",
                directory.resolve("bin") + ":" + gregor.resolve("bin") + ":" + System.getenv("PATH"),
                "ADMIN",
                "--bootstrap-server " + bootstrap() + " --command-config " + directory.resolve("admin.properties"),
                "EXAMPLES",
                gregor.resolve("examples").toString(),
                "JAVA_HOME",
                System.getProperty("java.home"),
                "KAFKA_JAVA",
                Commands.jdkTool("java") + " "
                        + String.join(" ", Program.kafka(kafkaLibs).shortLived().jvmOptions()),
                "KAFKA_LIBS",
                kafkaLibs.toAbsolutePath().toString(),
                "KAFKA_HEAP_OPTS",
                Program.SMALL_HEAP,
                "GREGOR_OPTS",
                GREGOR_JVM);
        machines = Cluster.BROKERS.stream()
                .map(id -> new Machine(id, directory.resolve("node-" + id), variables))
                .toList();
    }

    private static Map<Integer, String> freeAddresses() {
        return Cluster.BROKERS.stream()
                .collect(Collectors.toMap(id -> id, id -> "127.0.0.1:" + GregorProcess.freePort()));
    }

    /** Formats and starts Kafka's nodes, and waits until they serve. */
    void start() throws IOException {
        installLaunchers();
        Map<String, Object> admin = security.client(Security.ADMIN);
        // Without it, gregor check waits 15 seconds, which a first login can exceed on a saturated machine.
        admin.put("request.timeout.ms", 60_000);
        admin.put("default.api.timeout.ms", 60_000);
        Files.write(
                directory.resolve("admin.properties"),
                admin.entrySet().stream().map(Object::toString).toList());
        String options = security.isOn()
                ? Security.formatOptions()
                : "--initial-controllers " + list(id -> id + "@" + controllers.get(id) + ":" + Uuid.randomUuid());
        for (Machine machine : machines) {
            Files.createDirectories(machine.data());
            Files.write(machine.config(), settings(machine));
        }
        Runtime.getRuntime().addShutdownHook(new Thread(this::close));
        onAll(machine -> machine.run("kafka-storage.sh format -c \"$CONFIG\" -t " + Cluster.ID + " " + options));
        onAll(machine -> machine.run("kafka-server-start.sh -daemon \"$CONFIG\""));
        onAll(machine -> machine.run(
                "until grep -qs 'Kafka Server started' kafka.log; do kill -0 $(cat node.pid); sleep 1; done"));
    }

    private void installLaunchers() throws IOException {
        Path script = Files.createDirectories(directory.resolve("bin")).resolve("kafka-script.sh");
        try (InputStream source = Site.class.getResourceAsStream("/longrun/kafka-script.sh")) {
            Files.copy(source, script);
        }
        assertThat(script.toFile().setExecutable(true)).isTrue();
        for (String name : LAUNCHERS) {
            Files.createSymbolicLink(script.resolveSibling("kafka-" + name + ".sh"), script);
        }
    }

    private List<String> settings(Machine machine) {
        List<String> settings = new ArrayList<>(List.of(
                "node.id=" + machine.id(),
                "process.roles=broker,controller",
                "listeners=BROKER://" + brokers.get(machine.id()) + ",CONTROLLER://" + controllers.get(machine.id()),
                "inter.broker.listener.name=BROKER",
                "controller.listener.names=CONTROLLER",
                // Between them, the two walks cover both kinds of quorum.
                security.isOn()
                        ? "controller.quorum.voters=" + list(id -> id + "@" + controllers.get(id))
                        : "controller.quorum.bootstrap.servers=" + list(controllers::get),
                "log.dirs=" + machine.data(),
                "min.insync.replicas=2",
                "offsets.topic.num.partitions=3",
                "transaction.state.log.num.partitions=3",
                "share.coordinator.state.topic.num.partitions=3"));
        settings.addAll(security.nodeSettings());
        return settings;
    }

    private static String list(IntFunction<String> entry) {
        return Cluster.BROKERS.stream().map(entry::apply).collect(Collectors.joining(","));
    }

    /** Works on the machines in parallel, and waits for all. */
    void onAll(Consumer<Machine> work) {
        CompletableFuture.allOf(machines.stream()
                        .map(machine -> Background.run(() -> work.accept(machine)))
                        .toArray(CompletableFuture<?>[]::new))
                .join();
    }

    List<Machine> machines() {
        return machines;
    }

    String bootstrap() {
        return list(brokers::get);
    }

    /** The settings of a Java client of this user. */
    Map<String, Object> client(String user) {
        Map<String, Object> settings = security.client(user);
        settings.put("bootstrap.servers", bootstrap());
        return settings;
    }

    @Override
    public void close() {
        machines.forEach(Machine::kill);
    }
}
