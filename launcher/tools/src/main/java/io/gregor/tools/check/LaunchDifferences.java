package io.gregor.tools.check;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** What changes about the process: JVM options, logs and JMX. Shows no option's value, which may be secret. Immutable. */
final class LaunchDifferences {
    private static final String JMX = "com.sun.management.jmxremote.";

    /** Heap, agents and system properties, except for those that Kafka's scripts add by themselves. */
    private static final Pattern OF_OPERATOR = Pattern.compile("-Xmx(?!1[gG]$).*|-(javaagent|agentlib|agentpath):.*"
            + "|-D(?!log4j|kafka\\.logs\\.dir|java\\.awt\\.headless|com\\.sun\\.management\\.jmxremote).*");

    private LaunchDifferences() {}

    static void find(Launch kafka, Map<String, String> environment, Path home, Findings findings) {
        List<String> given = Launch.ofEnvironment(environment).options();
        List<String> options =
                kafka.options().stream().filter(OF_OPERATOR.asMatchPredicate()).toList();
        List<String> missing =
                options.stream().filter(option -> !given.contains(option)).toList();
        if (!missing.isEmpty()) {
            findings.differs(
                    "Kafka's JVM has options that this environment lacks: " + names(missing),
                    "start Gregor with Kafka's KAFKA_OPTS and KAFKA_HEAP_OPTS; this check assumes that you do");
        } else if (!options.isEmpty()) {
            findings.fine("JVM options that Gregor takes from the same variables: " + names(options));
        }
        if (!kafka.overrides().isEmpty()) {
            findings.differs(
                    "Kafka runs with --override for " + names(kafka.overrides()),
                    "pass the same to gregor start; this check assumes that you do");
        }
        if (kafka.properties().containsKey(JMX + "port") || environment.containsKey("JMX_PORT")) {
            findings.differs(
                    "JMX_PORT alone listens on 127.0.0.1, where Kafka listens on all interfaces",
                    "for remote monitoring, configure the access in KAFKA_JMX_OPTS (docs/operate/run.md#enabling-jmx)");
        }
        for (String name : List.of("KAFKA_DEBUG", "EXTRA_ARGS", "KAFKA_JMX_HOSTNAME")) {
            if (environment.containsKey(name)) {
                findings.differs("the variable " + name + " has no effect", "put its JVM options into KAFKA_OPTS");
            }
        }
        findings.differs(
                "logs go to " + home.resolve("logs") + "; Log4j's file, KAFKA_LOG4J_OPTS and LOG_DIR have no effect",
                "carry your own levels and appenders over to config/logback.xml");
    }

    private static String names(List<String> assignments) {
        return assignments.stream().map(one -> one.split("=", 2)[0]).collect(Collectors.joining(" "));
    }
}
