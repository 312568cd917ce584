package io.gregor.shell.internal.change;

import io.gregor.internal.change.LiveConfig.JournalEntry;
import io.gregor.shared.text.Printable;
import io.gregor.shell.internal.command.Caller;
import io.gregor.shell.internal.output.Details;
import io.gregor.shell.internal.output.StatusException;
import io.gregor.shell.internal.output.Table;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A change of the cluster as the journal has it. A subject is a path such as {@code quota/user=alice/producer_byte_rate}.
 * Immutable.
 *
 * @param before the previous values; a new subject is absent
 * @param after the new values; a removed subject is absent
 */
public record Subjects(Map<String, String> before, Map<String, String> after) {
    /** In the place of a change's number. */
    public static final long NONE = -1;

    /** The JSON names of {@link #result}. */
    public static final String JSON = "change dryRun changes{key before after} warnings message";

    /** Joins the parts of a subject, which may have slashes of their own. */
    public static String path(List<?> parts) {
        return parts.stream()
                .map(part -> part.toString().replace("%", "%25").replace("/", "%2F"))
                .collect(Collectors.joining("/"));
    }

    /** Reads a {@link #path}. */
    public static List<String> parts(String subject) {
        return Stream.of(subject.split("/", -1))
                .map(part -> part.replace("%2F", "/").replace("%25", "%"))
                .toList();
    }

    /** Whether the entry has a subject with this first part. */
    public static boolean areIn(JournalEntry entry, String kind) {
        return !entry.isOfSettings()
                && !entry.source().equals(JournalEntry.FROM_FILE)
                && new Subjects(entry.before(), entry.after())
                        .names().stream().anyMatch(name -> name.startsWith(kind + "/"));
    }

    /** Returns what takes an entry back. */
    public static Subjects undoing(JournalEntry entry) {

        return new Subjects(/* before= */ entry.after(), /* after= */ entry.before());
    }

    /** Returns the refusal of an undo that finds this thing as it would leave it. */
    public static IllegalArgumentException nothingToUndo(JournalEntry entry, String thing) {
        return new StatusException(
                StatusException.Kind.ALREADY_DONE,
                "change " + entry.number() + " cannot be undone: " + thing
                        + " is already as before the change, so there is nothing to undo");
    }

    public SortedSet<String> names() {
        SortedSet<String> names = new TreeSet<>(before.keySet());
        names.addAll(after.keySet());
        return names;
    }

    /** The notes for the entry in which a caller's command records them. The first part of a subject is its kind. */
    public Map<String, String> notes(Caller caller) {
        return isEmpty() ? caller.notes() : caller.notes(parts(names().first()).get(0));
    }

    public boolean isEmpty() {
        return before.isEmpty() && after.isEmpty();
    }

    /** The output of the command. */
    public Details result(long number, boolean isDryRun, String message, List<String> warnings) {
        Table table = new Table("SUBJECT=key", "BEFORE", "AFTER");
        names().forEach(name -> table.add(name, before.get(name), after.get(name)));
        return ChangeProgress.result(
                        names().isEmpty() ? Preview.none() : Preview.of("", table),
                        number == NONE ? null : number,
                        isDryRun,
                        Printable.of(message) + wayBack(number))
                .withWarnings(warnings);
    }

    /** The end of the message about a recorded change. */
    public static String wayBack(long number) {
        return number == NONE ? "" : "; change:undo " + number + " takes it back";
    }
}
