package io.gregor.tools.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.tools.check.CheckedNode.Report;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The mistakes of a first cluster that one file shows. Settings are separated by blanks; Q stands for the quorum's prefix. */
class CheckOfClusterTest {
    private static final String SMALL = "offsets.topic.replication.factor=1 transaction.state.log.replication.factor=1"
            + " share.coordinator.state.topic.replication.factor=1";
    private static final String ON_A =
            "listeners=PLAINTEXT://:9092,CONTROLLER://:9093 advertised.listeners=PLAINTEXT://a:9092 ";
    private static final String BROKER = "process.roles=broker node.id=9 listeners=PLAINTEXT://:9092 ";
    private static final String BROKER_ON_A = BROKER + "advertised.listeners=PLAINTEXT://a:9092 ";

    private CheckedNode node;

    @BeforeEach
    void files(@TempDir Path root) throws IOException {
        node = new CheckedNode(root);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "Q.voters=1@127.0.0.1:9093,2@127.0.0.1:9093,3@127.0.0.1:9093 | voters [1, 2, 3] the same address",
                ON_A + "Q.voters=1@a:9093,2@b:9093,3@B:9093 | voters [2, 3] the same address b:9093",
                BROKER_ON_A + "Q.voters=1@b:9093,1@c:9093 | has the id 1 for each of [b:9093, c:9093]",
                ON_A + "Q.voters=1@a:9092,2@b:9092,3@c:9092 | has a:9092, and this node uses port 9092 for clients",
                ON_A + "Q.voters=1@a:9093,2@b:9092 | has b:9092, and this node uses port 9092 for clients",
                BROKER_ON_A + "Q.voters= Q.bootstrap.servers=b:9092 | uses port 9092 for clients",
                ON_A + "Q.voters=1@a:9094,2@b:9093 | has a:9094 for this node, whose listener CONTROLLER has another",
                "Q.voters=1@a:9093,2@b:9093 | advertises the loopback address 127.0.0.1",
                BROKER + "advertised.listeners=PLAINTEXT://localhost:9092 Q.voters=1@b:9093 | address localhost",
                "offsets.topic.replication.factor=3 | set offsets.topic.replication.factor=1",
                "transaction.state.log.replication.factor=3 | and transaction.state.log.min.isr=1",
                "Q.voters= Q.bootstrap.servers=localhost:9093 share.coordinator.state.topic.replication.factor=2"
                        + " | so share groups wait"
            })
    void warnsOnceOfWhatKafkaAccepts(String settings, String warning) throws IOException {
        assertThat(check(settings).under("Warnings")).singleElement().asString().contains(warning);
    }

    @Test
    void scramBetweenSeveralControllersStopsTheCheck() throws IOException {
        String scram = "listener.security.protocol.map=PLAINTEXT:PLAINTEXT,CONTROLLER:SASL_PLAINTEXT"
                + " sasl.mechanism.controller.protocol=SCRAM-SHA-512 sasl.enabled.mechanisms=SCRAM-SHA-512";
        String line = "cannot work between controllers";

        assertThat(check(scram).text()).doesNotContain(line);
        CheckedNode.Report several = check(scram + " Q.voters=1@127.0.0.1:9093,2@127.0.0.2:9093");
        assertThat(several.text().replaceAll("\\s+", " ")).contains(line);
        assertThat(several.status()).isOne();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "node.id=1",
                "Q.voters=1@127.0.0.1:9093,2@127.0.0.1:9095,3@localhost:9097 offsets.topic.replication.factor=3",
                ON_A + "Q.voters=1@a:9093,2@b:9093,3@c:9093 offsets.topic.replication.factor=3",
                ON_A + "advertised.listeners=PLAINTEXT://localhost:9092 Q.voters=1@kafka:9093",
                ON_A + "advertised.listeners=PLAINTEXT://a:9092,CONTROLLER://a:19093 Q.voters=1@a:19093,2@b:19093",
                BROKER + "listeners=PLAINTEXT://a:9093 Q.voters=1@b:9093 offsets.topic.replication.factor=3",
                BROKER + "listeners=PLAINTEXT://a:9092,HOST://localhost:29092 Q.voters=1@b:9093"
                        + " listener.security.protocol.map=PLAINTEXT:PLAINTEXT,HOST:PLAINTEXT,CONTROLLER:PLAINTEXT"
            })
    void aSoundFileGetsNoWarning(String settings) throws IOException {
        Report report = check(settings);

        assertThat(report.under("Warnings")).isEmpty();
        assertThat(report.text()).contains("keys pass the rules of a start");
    }

    @Test
    void anOnlyVoterAtItsClientsPortStopsTheStart() throws IOException {
        assertThat(check("Q.voters=1@localhost:9092").under("Stops"))
                .singleElement()
                .asString()
                .contains("controller.quorum.voters=1@localhost:9092", "port 9092 for clients", "CONTROLLER");
    }

    @Test
    void votersWithoutThisControllerStopTheStart() throws IOException {
        assertThat(check("Q.voters=2@b:9093,3@c:9093").under("Stops"))
                .singleElement()
                .asString()
                .contains("must have node.id=1 among the voters");
    }

    private Report check(String settings) throws IOException {
        Map<String, String> lines = new LinkedHashMap<>();
        String more = (SMALL + " " + settings).replace("Q.", "controller.quorum.");
        Stream.concat(Files.readAllLines(node.file).stream(), Stream.of(more.split(" ")))
                .forEach(line -> lines.put(line.split("=")[0], line));
        Files.write(node.file, lines.values());
        return node.check();
    }
}
