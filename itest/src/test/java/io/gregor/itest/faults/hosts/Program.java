package io.gregor.itest.faults.hosts;

import io.gregor.itest.GregorProcess;
import io.gregor.itest.cluster.Cluster;
import io.gregor.itest.longrun.KafkaNode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Immutable. The commands of Gregor or Kafka.
 *
 * @param directory Gregor's distribution, or Kafka's jars
 */
public record Program(boolean isKafka, Path directory) {
    /** The JVM's file in /tmp is named by the pid, which is the same in runs that go on side by side. */
    private static final String NO_SHARED_FILE = "-XX:+PerfDisableSharedMem";

    public String name() {
        return isKafka ? "Kafka" : "Gregor";
    }

    List<String> format(Path home, Path config) {
        return command(
                home,
                "kafka.tools.StorageTool",
                "format",
                "-t",
                Cluster.ID,
                "-c",
                config.toString(),
                "--ignore-formatted");
    }

    List<String> start(Path home, Path config) {
        return isKafka ? kafka("kafka.Kafka", config.toString()) : gregor(home, "start", config.toString());
    }

    Map<String, String> environment() {
        return Map.of(
                "JAVA_HOME",
                System.getProperty("java.home"),
                "GREGOR_HEAP_OPTS",
                "-Xms256m -Xmx512m -XX:MetaspaceSize=128m",
                "GREGOR_OPTS",
                GregorProcess.SHORT_LIVED_JVM + " " + NO_SHARED_FILE + " " + String.join(" ", LiveHeap.JVM_OPTIONS));
    }

    private List<String> command(Path home, String kafkaClass, String... arguments) {
        return isKafka ? kafka(kafkaClass, arguments) : gregor(home, arguments);
    }

    private List<String> kafka(String mainClass, String... arguments) {
        List<String> command = new ArrayList<>(KafkaNode.JVM);
        command.addAll(LiveHeap.JVM_OPTIONS);
        command.addAll(List.of(NO_SHARED_FILE, "-cp", directory + "/*", mainClass));
        command.addAll(List.of(arguments));
        return command;
    }

    private List<String> gregor(Path home, String... arguments) {
        List<String> command = new ArrayList<>(List.of(directory + "/bin/gregor"));
        command.addAll(List.of(arguments));
        command.addAll(List.of("--home", home.toString()));
        return command;
    }
}
