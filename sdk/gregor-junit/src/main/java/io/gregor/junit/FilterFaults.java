package io.gregor.junit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the exception of a filter in the brokers' logs, because a broker tells its clients only that the filter has failed. Immutable. */
final class FilterFaults {
    private static final Pattern REFUSAL =
            Pattern.compile("the record filter \\S+ of topic=\\S+ failed;|a filter of this request failed");
    private static final String LOGGED = "filter fault, the client gets an error";

    private FilterFaults() {}

    /** Returns the refusal itself if no filter has failed, or if the log does not have the exception yet. */
    static RuntimeException explained(RuntimeException refusal, Nodes nodes) {
        if (!REFUSAL.matcher(String.valueOf(refusal.getMessage())).find()) {
            return refusal;
        }
        // Each line begins with its time.
        return nodes.running().stream()
                .flatMap(FilterFaults::logged)
                .max(String::compareTo)
                .<RuntimeException>map(line -> new IllegalArgumentException(refusal.getMessage() + ": " + line))
                .orElse(refusal);
    }

    private static Stream<String> logged(Node broker) {
        try {
            return Files.readAllLines(broker.home().resolve("logs/server.log")).stream()
                    .filter(line -> line.contains(LOGGED));
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }
}
