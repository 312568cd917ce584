package io.gregor.itest.longrun.change;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.itest.LongRun;
import io.gregor.itest.longrun.ClientReport;
import io.gregor.itest.longrun.DefaultClients;
import io.gregor.itest.longrun.RunOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Owned by the test thread. Makes each live change on three nodes under load, and prints the table of
 * {@code docs/reference/pauses.md}. Gregor must make each without harm; Kafka's results are only recorded. Runs only with a
 * choice of rows, such as {@code -Dgregor.it.changes=all}.
 */
@LongRun(property = LiveChangesIT.CHANGES, inGroup = "all")
class LiveChangesIT {
    static final String CHANGES = "gregor.it.changes";
    private static final String KAFKA = "kafka";

    /** A follower that cannot fetch holds records back for 30 seconds, and causes no error. */
    private static final Duration STALL = Duration.ofSeconds(20);

    private final List<Change> changes = Changes.selectedBy(CHANGES);
    private final List<String> programs = List.of(RunOptions.property(
                    CHANGES + ".on", "gregor", "gregor|kafka|gregor,kafka", "gregor, kafka, or gregor,kafka")
            .split(","));
    private final List<String> failures = new ArrayList<>();
    private LoadedCluster nodes;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    @Test
    void noClientNoticesAChange() throws Exception {
        if (programs.contains(KAFKA)) {
            RunOptions.requireKafkaLibs();
        }
        DefaultClients.assertInstalled();
        System.out.println("live changes: on=" + programs + " directory=" + directory);
        Map<Change, String> rows = new LinkedHashMap<>();
        for (String program : programs) {
            for (Change change : changes) {
                String step = program + "-" + change.name();
                prepare(program.equals(KAFKA), change, step);
                String cell = make(change, step).cell();
                System.out.printf(
                        "%tT %d/%d %s: %s%n", LocalTime.now(), changes.indexOf(change) + 1, changes.size(), step, cell);
                rows.merge(change, cell, (left, right) -> left + " | " + right);
            }
            discardCluster();
        }
        print(rows);
        assertThat(failures).as("failed rows; the logs are in %s", directory).isEmpty();
    }

    /** Keeps the cluster, unless an earlier row failed or did not leave the protocol that this one needs. */
    private void prepare(boolean isKafka, Change change, String step) throws IOException {
        boolean takesAny = change.protocol().equals(Change.ANY);
        // Kafka's restart is measured without what the bad setting and the untried certificates left behind.
        if (nodes == null
                || (isKafka && change.equals(Changes.RESTART))
                || !(takesAny || change.protocol().equals(nodes.interBrokerProtocol()))) {
            discardCluster();
            System.out.printf("%tT starting three nodes in %s%n", LocalTime.now(), directory.resolve(step));
            nodes = new LoadedCluster(isKafka, directory.resolve(step), takesAny ? "PLAINTEXT" : change.protocol());
            nodes.start();
        }
    }

    private Outcome make(Change change, String step) {
        List<ClientReport> reports = List.of();
        try {
            Outcome outcome = nodes.measure(change);
            reports = outcome.reports();
            if (!nodes.isKafka()) {
                reports.forEach(report -> assertUnharmed(change, report));
            }
            return outcome;
        } catch (RuntimeException | AssertionError failure) {
            if (nodes.isKafka() && failure instanceof Change.NotMade) {
                undo();
                return new Outcome(reports, List.of(failure.getMessage()));
            }
            failure.printStackTrace();
            failures.add(step + ": " + failure.getMessage());
            discardCluster();
            return new Outcome(reports, List.of("FAILED"));
        }
    }

    private void undo() {
        try {
            nodes.undo();
        } catch (RuntimeException failure) {
            System.out.println("cannot undo the change: " + failure.getMessage());
            discardCluster();
        }
    }

    private static void assertUnharmed(Change change, ClientReport report) {
        report.assertNoErrorOrLoss();
        if (change.equals(Changes.RESTART)) {
            assertThat(report.dropped())
                    .as("dropped connections of %s", report.library())
                    .isNotEmpty();
        } else {
            assertThat(report.dropped())
                    .as("dropped connections of %s", report.library())
                    .isEmpty();
            assertThat(report.longestPause())
                    .as("pause of %s", report.library())
                    .isLessThan(STALL);
        }
    }

    private void print(Map<Change, String> rows) {
        String columns = programs.stream()
                .map(program -> program.equals(KAFKA) ? "Kafka 4.4.0" : "Gregor")
                .map(name -> name + ": Java / librdkafka / kafkajs")
                .collect(Collectors.joining(" | "));
        System.out.printf("%n| change | %s |%n|---|%s%n", columns, "---|".repeat(programs.size()));
        rows.forEach((change, cells) -> System.out.printf("| %s | %s |%n", change.title(), cells));
    }

    @AfterEach
    void discardCluster() {
        if (nodes != null) {
            nodes.close();
            nodes = null;
        }
    }
}
