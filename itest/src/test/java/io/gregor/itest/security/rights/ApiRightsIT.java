package io.gregor.itest.security.rights;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.itest.GregorProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Sends every version of every API to both listeners as a user without rights. Where a second check follows the first,
 * it also sends the request as a user with partial rights. The responses must equal those recorded from Kafka in
 * {@code kafka-4.4.0.tsv}, except for those that {@code differences.tsv} lists with a reason.
 */
class ApiRightsIT {
    private static final Path FILES = Path.of("src/test/resources/rights");
    private static final Path DOC = Path.of("..", "docs", "apis.md");
    private static final Path EXPECTED = Path.of("target", "api-rights.md");

    @TempDir
    static Path home;

    private static GregorProcess node;
    private static List<Row> kafka;
    private static List<Row> here;
    private static final Set<String> SERVED = new TreeSet<>();

    @BeforeAll
    static void askEverything() throws IOException {
        int port = GregorProcess.freePort();
        int controllerPort = GregorProcess.freePort();
        int saslPort = GregorProcess.freePort();
        List<String> settings = new ArrayList<>(RightsNode.settings());
        settings.add("listeners=PLAINTEXT://127.0.0.1:" + port + ",SASL_PLAINTEXT://127.0.0.1:" + saslPort
                + ",CONTROLLER://127.0.0.1:" + controllerPort);
        node = GregorProcess.launch("server.properties", home, port, controllerPort, settings.toArray(String[]::new))
                .awaitReady();
        Map<String, Integer> ports = Map.of("broker", saslPort, "controller", controllerPort);
        for (Map.Entry<String, Integer> listener : ports.entrySet()) {
            Walk.offered(listener.getValue(), Question.STRANGER)
                    .keySet()
                    .forEach(key -> SERVED.add(listener.getKey() + " " + key));
        }
        Resources known = MadeResources.make(saslPort, FILES.resolve("resources.tsv"));
        here = Walk.all(ports, known, FILES.resolve("questions.tsv"));
        kafka = Row.all(FILES.resolve(KafkaTable.NAME));
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @Test
    void asksEveryServedApiThatKafkaHasBeenAsked() {
        assertThat(apis(kafka)).containsAll(SERVED);
        assertThat(apis(here)).isEqualTo(SERVED);
    }

    @Test
    void respondsAsKafkaExceptForTheDifferencesThatHaveAReason() throws IOException {
        Map<Responses.Asked, String> expected = new LinkedHashMap<>(Responses.of(kafka));
        Map<Responses.Asked, String> different = Responses.of(Row.all(FILES.resolve("differences.tsv")));
        different.forEach((asked, response) -> assertThat(expected.get(asked))
                .as("Kafka's response to a request in differences.tsv: %s", asked)
                .isNotNull()
                .isNotEqualTo(response));
        expected.putAll(different);
        expected.keySet().removeIf(asked -> !SERVED.contains(asked.listener() + " " + asked.key()));

        assertThat(Responses.of(here)).containsExactlyInAnyOrderEntriesOf(expected);
    }

    @Test
    void documentationShowsTheErrors() throws IOException {
        List<String> expected = RightsTable.errorRows(kafka, here);
        Files.write(EXPECTED, expected);

        assertThat(RightsTable.documentedErrorRows(Files.readString(DOC)))
                .as("docs/apis.md; if the change is intended, take the last column of itest/target/api-rights.md")
                .containsExactlyElementsOf(expected);
    }

    @Test
    void documentationShowsTheDifferencesFromKafka() throws IOException {
        assertThat(RightsTable.documentedDifferenceRows(Files.readString(DOC)))
                .as("the differences for a user without rights in docs/apis.md")
                .containsExactlyElementsOf(RightsTable.differenceRows(kafka, here));
    }

    private static Set<String> apis(List<Row> rows) {
        return rows.stream()
                .filter(row -> row.user().equals(Question.STRANGER))
                .map(row -> row.listener() + " " + row.key())
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
