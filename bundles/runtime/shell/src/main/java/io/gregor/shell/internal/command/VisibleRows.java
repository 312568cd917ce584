package io.gregor.shell.internal.command;

import io.gregor.internal.shell.CommandSpec;
import io.gregor.internal.shell.Need;
import io.gregor.shell.internal.output.Row;
import io.gregor.shell.internal.output.Table;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;
import org.jspecify.annotations.Nullable;

/** Takes out of a table what Kafka's APIs would not tell a user. Owned by the thread that runs the command. */
public final class VisibleRows {
    private final Caller caller;
    private final Map<Question, Boolean> answers = new HashMap<>();

    private record Question(AclOperation operation, ResourceType type, String name) {}

    public VisibleRows(Caller caller) {
        this.caller = caller;
    }

    /** Keeps the rows whose topic and group, where they have one, the user may describe. Returns the table. */
    public Table hideRows(Table table) {
        String topic = table.jsonName("TOPIC");
        String group = table.jsonName("GROUP");
        return table.keeping(row -> may(AclOperation.DESCRIBE, ResourceType.TOPIC, row.value(topic))
                && may(AclOperation.DESCRIBE, ResourceType.GROUP, row.value(group)));
    }

    /** Also hides the cells of the shell's own tables that need a further right. */
    void hideRowsAndCells(Table table) {
        hideRows(table.keeping(row -> {
            hideCells(row);
            return true;
        }));
    }

    /** The lag of a group is the sum over its topics, so it goes with any of them. */
    private void hideCells(Row row) {
        if (row.value("config") != null
                && !may(AclOperation.DESCRIBE_CONFIGS, ResourceType.TOPIC, row.value("topic"))) {
            row.with("config", null);
        }
        if (row.value("topics") instanceof Collection<?> topics
                && !may(AclOperation.DESCRIBE, ResourceType.TOPIC, topics)) {
            row.with(
                            "topics",
                            topics.stream()
                                    .filter(topic -> may(AclOperation.DESCRIBE, ResourceType.TOPIC, topic))
                                    .toList())
                    .with("lag", null);
        }
    }

    /** Replaces the notes of a table, which may name any topic, unless they are about listeners or one topic. */
    static List<String> notes(CommandSpec command, List<String> notes) {
        boolean isHarmless = command.name().equals("listener:list")
                || (command.console() == Need.NAMED && command.name().startsWith("topic:"));
        return notes.stream()
                .map(note -> isHarmless ? note : withoutNames(note))
                .distinct()
                .toList();
    }

    private static String withoutNames(String note) {
        return note.startsWith(Table.ROWS_LEFT_OUT)
                ? Table.ROWS_LEFT_OUT
                : "this may be incomplete, for example because a broker is down; the node's own user sees the reason";
    }

    private boolean may(AclOperation operation, ResourceType type, @Nullable Object cell) {
        Stream<?> names = cell instanceof Collection<?> several ? several.stream() : Stream.ofNullable(cell);
        return names.allMatch(name -> answers.computeIfAbsent(
                new Question(operation, type, String.valueOf(name)),
                asked -> caller.may(asked.operation(), asked.type(), asked.name())));
    }
}
