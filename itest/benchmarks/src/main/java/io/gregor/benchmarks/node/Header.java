package io.gregor.benchmarks.node;

import io.gregor.benchmarks.cluster.Cluster;
import io.gregor.benchmarks.cluster.Options;
import io.gregor.benchmarks.cluster.Report;
import io.gregor.benchmarks.cluster.Steps;
import io.gregor.benchmarks.cluster.Target;
import io.gregor.testkit.Commands;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What a table needs to be understood later: the builds, the JVM and the machine. Immutable. */
record Header(Options options) {
    String markdown(List<Cluster> clusters) throws IOException, InterruptedException {
        StringBuilder text = new StringBuilder("# Gregor beside Kafka\n\n");
        for (Target target : options.targets()) {
            Path installation = target.installation(options);
            text.append("- " + target + ": " + (target == Target.KAFKA ? kafkaJar(installation) : commit(installation))
                    + " in `" + installation + "`\n");
        }
        text.append("- Java: " + System.getProperty("java.vm.name") + " " + Runtime.version() + "\n");
        for (String variable : List.of(
                "GREGOR_OPTS", "GREGOR_HEAP_OPTS", "KAFKA_OPTS", "KAFKA_HEAP_OPTS", "KAFKA_JVM_PERFORMANCE_OPTS")) {
            Optional.ofNullable(System.getenv(variable))
                    .ifPresent(value -> text.append("- `" + variable + "=" + value + "`\n"));
        }
        Machine before = Machine.read(clusters);
        Steps.letPass(Duration.ofSeconds(1));
        return text.append("- machine: " + Report.count(Runtime.getRuntime().availableProcessors(), "core") + ", Linux "
                        + System.getProperty("os.version"))
                .append("; in the second before the start, "
                        + Machine.read(clusters).disturbanceSince(before) + "\n")
                .append("- figures: medians of " + Report.count(options.number("--runs"), "run"))
                .append("; a ratio is the median of Gregor's figure divided by the other's in the same run\n")
                .toString();
    }

    /** A distribution does not know its commit, so this is the commit of the source tree around it. */
    private static String commit(Path distribution) {
        try {
            return "commit "
                    + Commands.run(List.of(
                                    "git",
                                    "-C",
                                    distribution.toString(),
                                    "describe",
                                    "--always",
                                    "--dirty",
                                    "--exclude=*",
                                    "--abbrev=8"))
                            .strip();
        } catch (UncheckedIOException | IllegalStateException outsideOfGit) {
            return "a build of an unknown commit";
        }
    }

    private static String kafkaJar(Path directory) throws IOException {
        try (Stream<Path> jars = Files.list(directory)) {
            return jars.map(jar -> jar.getFileName().toString())
                    .filter(name -> name.startsWith("kafka_"))
                    .findAny()
                    .orElse("an unknown version");
        }
    }
}
