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
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Holds the JSON of the lists that {@code ShellJsonIT} cannot fill on a plain node. */
public final class DocumentedNames {
    private DocumentedNames() {}

    public static void check(String command, Table table) {
        try {
            List<String> names = new ArrayList<>();
            new ObjectMapper().readTree(Json.of(table)).get(0).fieldNames().forEachRemaining(names::add);
            Matcher entry = Pattern.compile("(?m)^## " + command + "(?:\n(?!## ).*)*?\n- JSON: `([^`]*)`")
                    .matcher(Files.readString(Path.of("../../../docs/reference/commands.md")));
            assertThat(entry.find())
                    .as("an entry with JSON for %s in docs/reference/commands.md", command)
                    .isTrue();
            assertThat(entry.group(1).split("\\s+")).containsExactlyInAnyOrderElementsOf(names);
        } catch (IOException fault) {
            throw new UncheckedIOException(fault);
        }
    }
}
