package io.gregor.shell;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.gregor.shell.internal.output.Json;
import io.gregor.shell.internal.output.Table;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Holds the JSON of the lists that {@code ShellJsonIT} cannot fill on a plain node. */
final class DocumentedNames {
    private DocumentedNames() {}

    static void check(String command, Table table) {
        try {
            List<String> names = new ArrayList<>();
            new ObjectMapper().readTree(Json.of(table)).get(0).fieldNames().forEachRemaining(names::add);
            String start = "| `" + command + "` | ";
            assertThat(Files.readAllLines(Path.of("../../docs/shell-json.md")))
                    .filteredOn(line -> line.startsWith(start))
                    .flatMap(line -> List.of(line.substring(start.length()).split("[ |]+")))
                    .containsExactlyInAnyOrderElementsOf(names);
        } catch (IOException fault) {
            throw new UncheckedIOException(fault);
        }
    }
}
