package io.gregor.shell.internal.journal;

import io.gregor.internal.change.EntryContext;
import io.gregor.internal.change.LiveConfig.JournalEntry;
import io.gregor.shell.internal.change.StepGroup;
import java.util.Comparator;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What an entry of the journal is about. */
public enum EntryKind {
    SETTINGS("settings"),
    /** The entry that follows the steps of {@code --stepwise}. */
    STEPWISE(StepGroup.KIND),
    FILE("file"),
    ROLLOUT("rollout"),
    ACL("acl"),
    QUOTA("quota"),
    SCRAM("scram"),
    /** A change of a topic's settings, or its deletion in the shell. */
    TOPIC("topic"),
    NEW_TOPIC("new-topic"),
    /** The deletion of a topic by a Kafka client. */
    DELETED_TOPIC("deleted-topic"),
    PARTITIONS("partitions"),
    /** The entry that follows the steps of {@code state:apply}. */
    STATE("state"),
    OFFSETS("group"),
    PLUGIN("plugin"),
    CERTIFICATES("certificates"),
    RELEASE("release"),
    OTHER("");

    private static final Map<String, EntryKind> BY_NOTE =
            Stream.of(values()).collect(Collectors.toUnmodifiableMap(kind -> kind.note, kind -> kind));

    private final String note;

    EntryKind(String note) {
        this.note = note;
    }

    /** Settings, reloads and rollouts have no note, because other fields of the entry say it. */
    static EntryKind of(JournalEntry entry) {
        if (entry.isOfSettings()) {
            return SETTINGS;
        }
        String note = entry.context().note(EntryContext.KIND);
        return switch (entry.source()) {
            case JournalEntry.FROM_FILE -> FILE;
            case "rollout" -> ROLLOUT;
            default -> BY_NOTE.getOrDefault(note.isEmpty() ? OlderEntries.kind(entry) : note, OTHER);
        };
    }

    static String subject(JournalEntry entry) {
        return Stream.concat(entry.before().keySet().stream(), entry.after().keySet().stream())
                .min(Comparator.naturalOrder())
                .orElse("");
    }
}
