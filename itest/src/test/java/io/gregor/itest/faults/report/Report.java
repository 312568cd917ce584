package io.gregor.itest.faults.report;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gregor.itest.faults.Result;
import io.gregor.itest.faults.Timeline.Finding;
import io.gregor.itest.faults.Timeline.Lane;
import io.gregor.itest.faults.Workload.Second;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Immutable. Writes the page of a run. The page loads nothing, and is complete without its script. */
public final class Report {
    private static final DateTimeFormatter DATE = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss 'UTC'", Locale.ROOT)
            .withZone(ZoneOffset.UTC);

    private Report() {}

    public static void write(Result result, Path file) {
        try {
            Files.write(file, page(result).markup().getBytes(UTF_8));
        } catch (IOException fault) {
            throw new UncheckedIOException(fault);
        }
    }

    private static Html page(Result result) throws IOException {
        TimeAxis axis = new TimeAxis(result.beginMs(), result.endMs());
        Tables tables = new Tables(result, axis);
        return Html.of(
                """
                <!doctype html>
                <html lang='en'><meta charset='utf-8'><meta name='viewport' content='width=device-width,initial-scale=1'>
                <title>%s: %s under faults, seed %d</title>
                <style>%s</style>
                <main>%s</main>
                <script>%s</script></html>
                """,
                verdict(result),
                result.program(),
                result.seed(),
                resource("report.css"),
                Html.join(Stream.of(
                        header(result),
                        tables.findings(),
                        new Chart(result, axis).html(),
                        tables.counts(),
                        Html.of(
                                "<div class='pair'>%s%s</div>",
                                tables.kinds(Lane.FAULT, "Faults"), tables.kinds(Lane.CHANGE, "Changes")),
                        tables.events())),
                resource("report.js"));
    }

    private static Html header(Result result) {
        return Html.of(
                """
                <header class='card %s'><small>%s on %d nodes · seed %d · %s from %s</small>
                <h1><b>%s</b> %s</h1>
                <dl class='figures'>
                <div><dt>acknowledged writes<dd>%,d</div><div><dt>faults<dd>%,d</div><div><dt>changes<dd>%,d</div>
                <div><dt>slowest write<dd>%s</div><div><dt>client errors<dd>%,d</div>
                <div><dt>to heal after the last fault<dd>%s</div></dl>
                <small>To run the same schedule again:</small><code>%s</code></header>""",
                result.isPassed() ? "passed" : "failed",
                result.program(),
                result.nodes(),
                result.seed(),
                TimeAxis.duration(result.endMs() - result.beginMs()),
                DATE.format(Instant.ofEpochMilli(result.beginMs())),
                verdict(result),
                reason(result),
                result.seconds().stream().mapToLong(Second::acknowledged).sum(),
                count(result, Lane.FAULT),
                count(result, Lane.CHANGE),
                Tables.slowestWrite(result.seconds()),
                result.seconds().stream().mapToLong(Second::errors).sum(),
                result.healing().map(took -> TimeAxis.duration(took.toMillis())).orElse("not healed"),
                result.command());
    }

    private static String verdict(Result result) {
        return result.isPassed() ? "Passed" : "Failed";
    }

    private static String reason(Result result) {
        if (result.isPassed()) {
            return "Nothing acknowledged was lost, and every check held.";
        }
        int findings = result.findings().size();
        return findings
                + (findings == 1 ? " finding: " : " findings: ")
                + result.findings().stream().map(Finding::check).distinct().collect(Collectors.joining(", "));
    }

    private static long count(Result result, Lane lane) {
        return result.events().stream().filter(event -> event.lane() == lane).count();
    }

    private static Html resource(String name) throws IOException {
        try (InputStream in = Report.class.getResourceAsStream("/faults/" + name)) {
            return new Html(new String(in.readAllBytes(), UTF_8));
        }
    }
}
