package io.gregor.itest.longrun;

import io.gregor.itest.cluster.Cluster;
import io.gregor.itest.cluster.ClusterNode;
import io.gregor.itest.cluster.NodeSpec;
import io.gregor.testkit.Commands;
import io.gregor.testkit.NodeProcess;
import io.gregor.testkit.Program;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Owned by the test thread. A node of Apache Kafka, with the same cheap JVM as Gregor's test nodes. Its first process
 * lists the classes that it loads, and later ones start from an archive of them.
 */
public final class KafkaNode implements ClusterNode {
    private final NodeSpec spec;
    private final Program program;
    private final Path config;
    private final NodeProcess node;

    public KafkaNode(NodeSpec spec, Path libs) {
        this.spec = spec;
        program = Program.kafka(libs).shortLived();
        config = spec.home().resolve("server.properties");
        node = NodeProcess.in(spec.home());
    }

    @Override
    public void format() {
        try {
            Files.write(config, spec.settings());
        } catch (IOException fault) {
            throw new UncheckedIOException(fault);
        }
        node.format(program, config, Cluster.ID, spec.formatOptions());
    }

    @Override
    public NodeProcess launch() {
        node.start(program.withJvmOptions(List.of(classArchiveOption())), config, List.of());
        return node;
    }

    private String classArchiveOption() {
        Path classes = spec.home().resolve("classes.txt");
        if (!Files.exists(classes)) {
            return "-XX:DumpLoadedClassList=" + classes;
        }
        Path archive = spec.home().resolveSibling(spec.isController() ? "controller.jsa" : "broker.jsa");
        String option = "-XX:SharedArchiveFile=" + archive;
        if (!Files.exists(archive)) {
            Commands.run(program.command(List.of("-Xshare:dump", "-XX:SharedClassListFile=" + classes, option)));
        }
        return option;
    }

    @Override
    public String logText() {
        return node.consoleText();
    }
}
