package io.gregor.console.internal.access;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class AllowedCommandTest {
    /** A list item that begins with a command, and names its right on one of its lines. */
    private static final Pattern ENTRY = Pattern.compile("(?m)^- `([a-z-]+:[a-z]+)(?:.*\n  )*?.*Console: (\\w+)");

    @Test
    void manualNamesTheRightOfEachCommand() throws IOException {
        Map<String, Need> documented = ENTRY.matcher(Files.readString(Path.of("../../../docs/reference/shell.md")))
                .results()
                .collect(Collectors.toMap(
                        entry -> entry.group(1),
                        entry -> Need.valueOf(entry.group(2).toUpperCase(Locale.ROOT))));

        assertThat(documented)
                .containsExactlyInAnyOrderEntriesOf(AllowedCommand.ALL.stream()
                        .collect(Collectors.toMap(AllowedCommand::name, AllowedCommand::need)));
    }
}
