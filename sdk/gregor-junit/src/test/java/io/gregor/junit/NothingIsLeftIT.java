package io.gregor.junit;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.testkit.Commands;
import io.gregor.testkit.NodeProcess;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A test's JVM has only this artifact, the test kit and JUnit's API, and is killed. */
class NothingIsLeftIT {
    static final class Doomed {
        public static void main(String[] args) throws IOException {
            GregorCluster kafka = GregorCluster.builder().build();
            kafka.write("orders", "first");
            kafka.broker(1).pause();
            System.out.println(kafka.broker(1).home().getParent().getParent());
            System.in.read();
        }
    }

    @Test
    void aPausedNodeAndItsFilesGoWithAKilledJvm() throws Exception {
        String classPath = Stream.of(Doomed.class, GregorCluster.class, NodeProcess.class, Test.class)
                .map(type -> URI.create(type.getProtectionDomain()
                                .getCodeSource()
                                .getLocation()
                                .toString())
                        .getPath())
                .collect(Collectors.joining(":"));
        ProcessBuilder command = new ProcessBuilder(
                Commands.jdkTool("java"), "-XX:TieredStopAtLevel=1", "-cp", classPath, Doomed.class.getName());
        command.environment().put("KAFKA_OPTS", "-javaagent:/of/the/application.jar");
        Process test = command.redirectErrorStream(true).start();
        try {
            Path directory = Path.of(test.inputReader().readLine());
            Path data = directory.resolve("cluster-1/broker-1/data").toRealPath();
            List<ProcessHandle> children = test.descendants().toList();
            assertThat(directory).isNotEmptyDirectory();
            assertThat(children)
                    .anyMatch(child -> child.info().command().orElse("").endsWith("/java"));

            test.toHandle().destroyForcibly();

            // A zombie, which a container's first process may never collect, has no command.
            Applications.soon().untilAsserted(() -> assertThat(children)
                    .allMatch(child -> child.info().command().isEmpty()));
            assertThat(directory).doesNotExist();
            assertThat(data.getParent().getParent().getParent()).doesNotExist();
        } finally {
            test.destroyForcibly();
        }
    }
}
