package io.gregor.shell.internal.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CommandNamesTest {
    private final CommandNames names = new CommandNames(
            List.of("queue:show", "connection:list", "listener:list", "felix:lb", "node:show", "gregor:help"));

    @ParameterizedTest
    @CsvSource({
        "lisener:list, listener:list",
        "listener:lst, listener:list",
        "listeners, listener:list",
        "connection, connection:list",
        "queue:list, queue:show",
        "help, gregor:help"
    })
    void findsWhatWasMeant(String typed, String meant) {
        assertThat(names.nearest(typed)).contains(meant);
    }

    @ParameterizedTest
    @CsvSource({
        "topic:describe, topic:partitions",
        "group:describe, group:offsets",
        "broker:list, node:list",
        "kafka-consumer-groups.sh, group:list",
        "kafka-topics, topic:list",
        "acl:describe, acl:list",
        "quota:get, quota:list",
        "config:get, config:show",
        "topic:consume, topic:read",
        "bundle:diag, plugin:show",
        "feature:list, plugin:list",
        "log:set, log:level",
        "topic:craete, topic:create",
        "acl:delete, acl:remove",
        "quota:delete, quota:unset",
        "quota:remove, quota:unset",
        "transform:remove, transform:unset",
        "change:revert, change:undo",
        "change:rollback, change:undo",
        "config:rollback, change:list",
        "topic:delte, topic:list",
        "group:delete, group:list"
    })
    void knowsKafkasWords(String typed, String meant) throws IOException {
        assertThat(new CommandNames(documented()).nearest(typed)).contains(meant);
    }

    @Test
    void noSlipLeadsToACommandThatDeletesStopsOrRestarts() throws IOException {
        CommandNames all = new CommandNames(documented());

        assertThat(documented().stream().flatMap(name -> all.nearest(name + "x").stream()))
                .isNotEmpty()
                .noneMatch(
                        name -> name.matches(
                                ".*:(delete|remove|unset|clear|reset|kill|restart|drain|abort|cancel|pause|disable|undo|apply|accept|demote|decommission|empty)"));
    }

    private static List<String> documented() throws IOException {
        return Files.readAllLines(Path.of("../../../docs/reference/commands.md")).stream()
                .filter(line -> line.startsWith("## "))
                .map(line -> line.substring(3))
                .toList();
    }

    @Test
    void doesNotGuessWildly() {
        assertThat(names.nearest("make-coffee")).isEmpty();
    }

    @Test
    void completesInOrder() {
        assertThat(names.startingWith("l")).containsExactly("listener:list");
        assertThat(names.startingWith("")).hasSize(6).isSorted();
    }
}
