package io.gregor.itest.faults.run;

import io.gregor.itest.faults.Result;
import io.gregor.itest.faults.Timeline.Lane;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;

/** Immutable. A file with one line for each run: fields of {@code key=value}, separated by tabs. */
final class Ledger {
    private Ledger() {}

    /** Appends with a single write, since runs go on side by side. */
    static void append(Result result, Path runDirectory) throws IOException {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("run", runDirectory.getFileName());
        fields.put("verdict", verdict(result));
        fields.put("seconds", (result.endMs() - result.beginMs()) / 1000);
        fields.put("faults", count(result, Lane.FAULT));
        fields.put("changes", count(result, Lane.CHANGE));
        fields.put("findings", result.findings().size());
        result.healing().ifPresent(time -> fields.put("healing", time.toSeconds()));
        fields.putAll(result.counts());
        fields.put("command", result.command());
        Files.writeString(
                runDirectory.resolveSibling("ledger.tsv"),
                fields.entrySet().stream().map(Object::toString).collect(Collectors.joining("\t", "", "\n")),
                StandardOpenOption.CREATE,
                StandardOpenOption.APPEND);
    }

    static String verdict(Result result) {
        return result.isPassed() ? "PASSED" : "FAILED";
    }

    private static long count(Result result, Lane lane) {
        return result.events().stream().filter(event -> event.lane() == lane).count();
    }
}
