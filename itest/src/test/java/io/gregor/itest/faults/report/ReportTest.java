package io.gregor.itest.faults.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.itest.faults.Result;
import io.gregor.itest.faults.Timeline.Event;
import io.gregor.itest.faults.Timeline.Finding;
import io.gregor.itest.faults.Timeline.Lane;
import io.gregor.itest.faults.Workload.Second;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReportTest {
    private static final Event KILL = new Event(Lane.FAULT, "kill", "node 2", 10_000, 20_000);
    private static final List<Second> SECONDS = List.of(
            new Second(1000, 2000, 2000, 1, 2, 5, 9000),
            new Second(21_000, 100, 100, 4, 2, 5, 6500),
            new Second(22_000, 0, 0, 2, 0, 0, 0),
            new Second(31_000, 1, 0, 0, 7500, 7500, 7500));

    @TempDir
    Path directory;

    @Test
    void beginsWithVerdictSeedAndCommand() throws IOException {
        assertThat(page(run(List.of())))
                .containsSubsequence("seed 42", "<b>Passed</b>", "2,101", "run --seed 42", "Time line")
                .doesNotContain("Findings", "src=", "url(", "http");
    }

    @Test
    void showsFindingsWithTheirLastFaultAboveTheTimeLine() throws IOException {
        assertThat(page(run(List.of(new Finding("lost", "offset=7", 65_000)))))
                .containsSubsequence("<b>Failed</b> 1 finding: lost", "1:05", "offset=7", "kill at 0:10", "Time line")
                .doesNotContain("Passed");
    }

    @Test
    void drawsEventsAndSecondsAtTheirTimes() throws IOException {
        assertThat(page(run(List.of())))
                .contains("left:10.0000%;width:10.0000%", "M1.0 200V150h1V200M21.0 200V0h1V100h1V200");
    }

    @Test
    void chargesAFaultWithTheWritesInFlightAroundIt() throws IOException {
        assertThat(page(run(List.of()))).contains("<td>kill<td>1<td>7.5 s<td>6<");
    }

    @Test
    void escapesAllText() throws IOException {
        String text = "<x>'x\"x&x%s";
        List<Event> events = Stream.of(Lane.values())
                .map(lane -> new Event(lane, text, text, 0, 1))
                .toList();
        List<Finding> findings = List.of(new Finding(text, text, 5));

        String page =
                page(new Result(text, 3, 1, text, 0, 9, Optional.empty(), events, findings, SECONDS, Map.of(text, 1L)));

        assertThat(page)
                .contains("&lt;x&gt;&#39;x&quot;x&amp;x%s")
                .doesNotContain("<x", "x>", "'x", "\"x", "&x", "&amp;lt;");
    }

    @Test
    void showsARunThatEndedBeforeItsFirstSecond() throws IOException {
        List<Finding> findings = List.of(new Finding("start", null, 0));

        String page = page(
                new Result("Kafka", 3, 1, "run", 5, 5, Optional.empty(), List.of(), findings, List.of(), Map.of()));

        assertThat(page)
                .contains("not healed", "no write", "lost<dd><small>unfinished")
                .doesNotContain("NaN", "class='good'");
    }

    @Test
    void putsAnEventOnTheRowsOfTheNodesThatItNamesFirst() {
        assertThat(EventRows.rowsOf("node 2, 3 s behind node 1", 3)).containsExactly(2);
        assertThat(EventRows.rowsOf("nodes [1, 3] from node 2", 3)).containsExactly(1, 3);
        assertThat(EventRows.rowsOf("node 3, node 1 cannot reach node 2", 3)).containsExactly(3, 1);
        assertThat(EventRows.rowsOf("all nodes: steered by node 2", 3)).containsExactly(0);
        assertThat(EventRows.rowsOf("broker 17", 3)).containsExactly(4);
        assertThat(EventRows.rowsOf("num.io.threads=2", 3)).containsExactly(0);
    }

    private static Result run(List<Finding> findings) {
        return new Result(
                "Gregor",
                3,
                42,
                "run --seed 42",
                0,
                100_000,
                Optional.of(Duration.ofSeconds(4)),
                List.of(KILL),
                findings,
                SECONDS,
                Map.of());
    }

    private String page(Result result) throws IOException {
        Path file = directory.resolve("report.html");
        Report.write(result, file);
        return Files.readString(file);
    }
}
