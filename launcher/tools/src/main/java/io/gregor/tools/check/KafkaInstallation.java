package io.gregor.tools.check;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.utils.internals.AppInfoParser;

/** Finds Kafka's jars, and compares their version with that of Gregor's libraries. Immutable. */
final class KafkaInstallation {
    private KafkaInstallation() {}

    /** Returns the jars and the directories of jars. */
    static List<Path> places(CheckArguments arguments, Launch launch) {
        List<Path> places = new ArrayList<>();
        Stream.of(launch.classPath().split(File.pathSeparator))
                .filter(entry -> entry.endsWith(".jar") || entry.endsWith("*"))
                .forEach(entry -> places.add(launch.directory().resolve(entry.replaceFirst("\\*$", ""))));
        if (arguments.kafkaHome != null) {
            places.addAll(List.of(arguments.kafkaHome.resolve("libs"), arguments.kafkaHome));
        } else {
            // The file is in config/, or before Kafka 4 in config/kraft/.
            Stream.of("../libs", "../../libs")
                    .map(arguments.file.toAbsolutePath()::resolveSibling)
                    .filter(Files::isDirectory)
                    .findFirst()
                    .ifPresent(places::add);
        }
        return places;
    }

    static void compare(Jars jars, Findings findings) {
        String own = AppInfoParser.getVersion();
        String version = jars.kafkaVersion().orElse("");
        if (version.isEmpty()) {
            findings.unchecked(
                    "Kafka's version, which is taken to be " + own, "name its installation with --kafka-home DIR");
        } else if (version.equals(own)) {
            findings.fine("Kafka " + own + " has the same defaults and API versions as Gregor");
        } else {
            findings.differs(
                    "this is Kafka " + version + ", and Gregor has the defaults, API versions and file formats of "
                            + own
                            + (version.matches("[0-3]\\..*") ? "; clients older than Kafka 2.1 are not served" : ""),
                    "bring the cluster to Kafka " + own
                            + " first: the move and the way back are tested with that version");
        }
    }
}
