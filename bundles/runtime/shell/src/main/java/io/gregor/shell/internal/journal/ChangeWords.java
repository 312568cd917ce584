package io.gregor.shell.internal.journal;

import io.gregor.internal.change.EntryContext;
import io.gregor.internal.change.Journal;
import io.gregor.internal.change.LiveConfig.JournalEntry;
import io.gregor.internal.change.PreparedChange;
import io.gregor.shared.keys.ListenerLayoutKeys;
import io.gregor.shared.secrets.SecretKeys;
import io.gregor.shared.text.Printable;
import io.gregor.shell.internal.change.JournalText;
import io.gregor.shell.internal.change.Subjects;
import io.gregor.shell.internal.output.Cell;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedSet;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.network.SocketServerConfigs;

/** Says in a few words what a change has done. It uses only the entry, whose secrets are hidden. Immutable. */
public record ChangeWords(JournalEntry entry) {
    private static final int NAMED = 3;
    private static final int LONGEST_VALUE = 40;

    /** Returns the words for a whole action. */
    public static String of(Action action) {
        return action.takenBack().map(earlier -> "undid " + earlier.id() + ": ").orElse("") + deed(action);
    }

    private static String deed(Action action) {
        Optional<String> summary = action.takenBack()
                .map(earlier -> earlier.entry().context().notes().get(EntryContext.SUMMARY));
        if (summary.isPresent()) {
            return "\"" + summary.get() + "\"";
        }
        JournalEntry entry = action.entry();
        if (action.kind() == EntryKind.PLUGIN && action.steps().size() > 1) {
            return action.first().before().equals(entry.after())
                    ? "tried " + EntryKind.subject(entry)
                    : new ChangeWords(entry.with(action.first().before(), entry.after(), entry.result())).text();
        }
        return new ChangeWords(entry).text();
    }

    /** Returns the words with the id, the author and the time, for a sentence about the action. */
    public static String whole(Action action) {
        String who = action.first().who().isEmpty()
                ? "source=" + action.first().source()
                : "by " + action.first().who();
        return Printable.of(action.id() + " (" + of(action) + "; " + who + " at "
                + Cell.time(action.entry().timeMs()) + ")");
    }

    /** Returns the words for one entry. That of a refusal is told by its subjects, because it has done nothing. */
    String text() {
        String subject = EntryKind.subject(entry);
        EntryKind kind = EntryKind.of(entry);
        if (entry.context().notes().containsKey(EntryContext.SUMMARY)) {
            return entry.context().note(EntryContext.SUMMARY);
        }
        if (entry.state() == Journal.State.REFUSED && kind != EntryKind.ROLLOUT) {
            return subject.isEmpty() ? "-" : "asked to change " + named(JournalText.keys(entry).stream());
        }
        return switch (kind) {
            case SETTINGS, STEPWISE -> listeners().orElseGet(() -> values(key -> key));
            case FILE -> "reloaded the file: " + values(key -> key);
            case ROLLOUT ->
                "rollout of "
                        + subject.substring(subject.indexOf(' ') + 1).replaceFirst("^removal of", "the removal of");
            case ACL -> acls();
            case QUOTA ->
                values(ChangeWords::lastPart) + " for "
                        + String.join(" ", Subjects.parts(subject.replaceAll("^quota/|/[^/]*$", "")));
            case TOPIC ->
                entry.after().isEmpty()
                        ? "deleted topic " + lastPart(subject)
                        : values(ChangeWords::lastPart) + " on topic "
                                + Subjects.parts(subject).get(1);
            case SCRAM -> scram(subject);
            case DELETED_TOPIC -> "deleted topic " + lastPart(subject);
            case NEW_TOPIC -> "created topic " + lastPart(subject);
            case PARTITIONS ->
                "grew topic " + lastPart(subject) + " to partitions="
                        + entry.after().get(subject);
            case STATE -> "applied the file " + entry.after().get(subject);
            case OFFSETS -> "reset the offsets of group " + subject.replaceAll("^group/|/[^/]*$", "");
            case PLUGIN -> plugin(subject);
            case CERTIFICATES -> "reloaded the " + subject;
            case RELEASE ->
                entry.before().equals(entry.after())
                        ? "restart or renewal of the " + subject
                        : "update of the " + subject + " to " + entry.after().get(subject);
            case OTHER ->
                subject.isEmpty() ? "-" : (subject + " " + entry.after().getOrDefault(subject, "")).strip();
        };
    }

    private String scram(String subject) {
        String user = "SCRAM user " + String.join("/", Subjects.parts(subject.substring(subject.indexOf('/') + 1)));
        if (entry.after().isEmpty()) {
            return "deleted " + user;
        }
        return (entry.before().isEmpty() ? "created " + user + " with " : "changed " + user + " to ")
                + entry.after().get(subject);
    }

    private String plugin(String subject) {
        String version = entry.after().get(subject);
        if (version == null) {
            return "removed " + subject;
        }
        return (entry.before().equals(entry.after()) ? "renewed " : "deployed ") + subject + " " + version;
    }

    /** Empty unless the change adds, moves or removes a single listener. */
    private Optional<String> listeners() {
        List<String> keys = JournalText.keys(entry).stream()
                .filter(key -> ListenerLayoutKeys.contain(key)
                        && ListenerLayoutKeys.expanded(key).equals(SocketServerConfigs.LISTENERS_CONFIG))
                .toList();
        if (keys.size() != 1) {
            return Optional.empty();
        }
        String key = keys.get(0);
        String listener = "listener " + ListenerLayoutKeys.listener(key);
        String after = entry.after().get(key);
        if (after == null) {
            // The file may still have the listener. Only a listener that is gone has drained.
            return Optional.of(
                    (entry.result().contains(PreparedChange.DRAINED) ? "removed " : "unset the stored address of ")
                            + listener);
        }
        return Optional.of(
                after.equals(ListenerLayoutKeys.REMOVED) ? "removed " + listener : "set " + listener + " to " + after);
    }

    private String acls() {
        List<List<String>> acls = JournalText.keys(entry).stream()
                .map(Subjects::parts)
                .filter(parts -> parts.size() == 8)
                .toList();
        return (entry.after().isEmpty() ? "removed ACLs that " : "added ACLs that ")
                + named(acls.stream().map(acl -> acl.get(7).toLowerCase(Locale.ROOT) + " " + acl.get(4))) + " "
                + named(acls.stream().map(acl -> acl.get(6))) + " on "
                + named(acls.stream()
                        .map(acl -> acl.get(1).toLowerCase(Locale.ROOT) + " " + acl.get(3)
                                + (acl.get(2).equals("PREFIXED") ? "*" : "")));
    }

    private String values(UnaryOperator<String> name) {
        SortedSet<String> keys = JournalText.keys(entry);
        String set = named(keys.stream().filter(entry.after()::containsKey).map(key -> name.apply(key) + value(key)));
        String unset = named(
                keys.stream().filter(key -> !entry.after().containsKey(key)).map(name));
        return Stream.of("set " + set, "unset " + unset)
                .filter(part -> !part.matches("(un)?set "))
                .collect(Collectors.joining(", "));
    }

    private String value(String key) {
        String value = entry.after().getOrDefault(key, "");
        return value.equals(SecretKeys.HIDDEN) || value.length() > LONGEST_VALUE ? "" : "=" + value;
    }

    private static String lastPart(String subject) {
        return subject.substring(subject.lastIndexOf('/') + 1);
    }

    private static String named(Stream<String> names) {
        return Printable.firstOf(names.distinct().toList(), NAMED, ", ");
    }
}
