package io.gregor.itest.longrun;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.itest.cluster.Cluster;
import io.gregor.itest.cluster.ClusterNode;
import io.gregor.itest.cluster.NodeSpec;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Owned by the test thread. A node of Apache Kafka, with the same cheap JVM as Gregor's test nodes. Its first process
 * lists the classes that it loads, and later ones start from an archive of them.
 */
public final class KafkaNode implements ClusterNode {
    private static final String LOG = "-Dorg.apache.logging.log4j.simplelog.";

    /** The command and its options, without a class path. */
    public static final List<String> JVM = List.of(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-Xms256m",
            "-Xmx512m",
            "-XX:MetaspaceSize=128m",
            "-XX:TieredStopAtLevel=1",
            "-XX:+UseSerialGC",
            "-XX:+UnlockDiagnosticVMOptions",
            "-XX:-BytecodeVerificationRemote",
            "-Xlog:disable",
            "-Dlog4j2.loggerContextFactory=org.apache.logging.log4j.simple.SimpleLoggerContextFactory",
            LOG + "level=INFO",
            LOG + "showdatetime=true");

    private final NodeSpec spec;
    private final Path libs;
    private final Path config;
    private final Path log;

    public KafkaNode(NodeSpec spec, Path libs) {
        this.spec = spec;
        this.libs = libs;
        config = spec.home().resolve("server.properties");
        log = spec.home().resolve("console.log");
    }

    @Override
    public void format() {
        try {
            Files.write(config, spec.settings());
        } catch (IOException fault) {
            throw new UncheckedIOException(fault);
        }
        List<String> arguments = new ArrayList<>(
                List.of("kafka.tools.StorageTool", "format", "-t", Cluster.ID, "-c", config.toString()));
        arguments.addAll(spec.formatOptions());
        run(arguments.toArray(String[]::new));
    }

    @Override
    public Process launch() {
        Path classes = spec.home().resolve("classes.txt");
        if (!Files.exists(classes)) {
            return java("-XX:DumpLoadedClassList=" + classes, "kafka.Kafka", config.toString());
        }
        Path archive = spec.home().resolveSibling(spec.isController() ? "controller.jsa" : "broker.jsa");
        if (!Files.exists(archive)) {
            run("-Xshare:dump", "-XX:SharedClassListFile=" + classes, "-XX:SharedArchiveFile=" + archive);
        }
        return java("-XX:SharedArchiveFile=" + archive, "kafka.Kafka", config.toString());
    }

    @Override
    public String logText() {
        try {
            return Files.readString(log);
        } catch (IOException fault) {
            throw new UncheckedIOException(fault);
        }
    }

    private void run(String... arguments) {
        Process process = java(arguments);
        Patience.until(arguments[0] + " ends").until(() -> !process.isAlive());
        assertThat(process.exitValue())
                .as("exit status of %s; see %s", arguments[0], log)
                .isZero();
    }

    private Process java(String... arguments) {
        List<String> command = new ArrayList<>(JVM);
        command.addAll(List.of("-cp", libs + File.separator + "*"));
        command.addAll(List.of(arguments));
        try {
            Process process = new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
                    .start();
            Runtime.getRuntime().addShutdownHook(new Thread(process::destroyForcibly));
            return process;
        } catch (IOException fault) {
            throw new UncheckedIOException(fault);
        }
    }
}
