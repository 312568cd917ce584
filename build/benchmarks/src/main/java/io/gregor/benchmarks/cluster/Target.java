package io.gregor.benchmarks.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/** A broker that is measured, and the commands that format and start one of its nodes. Immutable. */
public enum Target {
    GREGOR,
    /** Another build of Gregor. */
    BASELINE,
    KAFKA;

    private static final String CLUSTER_ID = "benchmark-cluster-AAAA";

    /** The defaults of {@code kafka-server-start.sh} and {@code kafka-run-class.sh}. */
    private static final List<String> KAFKA_FLAGS = List.of(
            "-Xmx1G",
            "-Xms1G",
            "-server",
            "-XX:+UseG1GC",
            "-XX:MaxGCPauseMillis=20",
            "-XX:InitiatingHeapOccupancyPercent=35",
            "-XX:+ExplicitGCInvokesConcurrent",
            "-Djava.awt.headless=true",
            "-Xlog:gc*:file=logs/gc.log:time,tags:filecount=10,filesize=100M",
            "-Dcom.sun.management.jmxremote=true",
            "-Dcom.sun.management.jmxremote.authenticate=false",
            "-Dcom.sun.management.jmxremote.ssl=false",
            "-Dlog4j2.configurationFile=log4j2.properties");

    private static final String KAFKA_LOGGING =
            """
            appender.file.type=File
            appender.file.name=file
            appender.file.fileName=logs/server.log
            appender.file.layout.type=PatternLayout
            appender.file.layout.pattern=[%d] %p %m (%c)%n
            rootLogger.level=INFO
            rootLogger.appenderRef.file.ref=file
            """;

    void checkInstalled(Options options) {
        if (this != KAFKA && !Files.isExecutable(Path.of(gregor(options)))) {
            throw new IllegalArgumentException(
                    option() + "=" + installation(options) + " has no bin/gregor; build it with mvn install");
        }
        if (this == KAFKA && !Files.isDirectory(options.path("--kafka-libs"))) {
            throw new IllegalArgumentException(
                    "--kafka-libs=" + options.path("--kafka-libs") + " must be a directory of jars");
        }
    }

    void format(Options options, Path home, Path config) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>();
        if (this != KAFKA) {
            Collections.addAll(command, gregor(options), "format", "--home", home.toString());
        } else {
            Files.writeString(home.resolve("log4j2.properties"), KAFKA_LOGGING);
            Collections.addAll(
                    command,
                    jdkTool("java"),
                    "-XX:TieredStopAtLevel=1",
                    "-cp",
                    kafkaJars(options),
                    "kafka.tools.StorageTool",
                    "format");
        }
        Collections.addAll(command, "-t", CLUSTER_ID, "-c", config.toString());
        Steps.execute(command);
    }

    /** The command that becomes the node. It must run in the node's home. */
    List<String> startCommand(Options options, Path home, Path config) {
        if (this != KAFKA) {
            return List.of(gregor(options), "start", config.toString(), "--home", home.toString());
        }
        List<String> command = new ArrayList<>(List.of(jdkTool("java")));
        command.addAll(KAFKA_FLAGS);
        Pattern.compile("\\S+")
                .matcher(System.getenv().getOrDefault("KAFKA_OPTS", ""))
                .results()
                .forEach(flag -> command.add(flag.group()));
        Collections.addAll(command, "-cp", kafkaJars(options), "kafka.Kafka", config.toString());
        return command;
    }

    public static String jdkTool(String name) {
        return Path.of(System.getProperty("java.home"), "bin", name).toString();
    }

    /** The distribution, or the directory of Kafka's jars. */
    public Path installation(Options options) {
        return options.path(option());
    }

    private String option() {
        return switch (this) {
            case GREGOR -> "--dist";
            case BASELINE -> "--baseline";
            case KAFKA -> "--kafka-libs";
        };
    }

    int portOffset() {
        return switch (this) {
            case GREGOR -> 0;
            case KAFKA -> 10;
            case BASELINE -> 20;
        };
    }

    private String gregor(Options options) {
        return installation(options).resolve("bin/gregor").toString();
    }

    private static String kafkaJars(Options options) {
        return options.path("--kafka-libs") + "/*";
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
