package io.gregor.shell.internal.journal;

import io.gregor.internal.change.LiveConfig.JournalEntry;
import io.gregor.shell.internal.change.StepGroup;
import java.util.Comparator;
import java.util.stream.Stream;

/** What an entry of the journal is about. The stored format tells that by the source and the form of the subjects. */
public enum EntryKind {
    SETTINGS,
    /** The entry that names the steps of {@code --stepwise}. */
    STEPWISE,
    FILE,
    ROLLOUT,
    ACL,
    QUOTA,
    TOPIC,
    NEW_TOPIC,
    PARTITIONS,
    /** The entry that follows the steps of {@code state:apply}. */
    STATE,
    OFFSETS,
    PLUGIN,
    CERTIFICATES,
    RELEASE,
    OTHER;

    static EntryKind of(JournalEntry entry) {
        if (entry.isOfSettings()) {
            return SETTINGS;
        }
        if (!StepGroup.steps(entry).isEmpty()) {
            return STEPWISE;
        }
        return switch (entry.source()) {
            case JournalEntry.FROM_FILE -> FILE;
            case "rollout" -> ROLLOUT;
            case "deploy" -> PLUGIN;
            default -> ofSubject(subject(entry));
        };
    }

    private static EntryKind ofSubject(String subject) {
        return switch (subject.split("[ /]", 2)[0]) {
            case "acl" -> ACL;
            case "quota" -> QUOTA;
            case "topic" -> TOPIC;
            case "new-topic" -> NEW_TOPIC;
            case "partitions" -> PARTITIONS;
            case "state" -> STATE;
            case "group" -> OFFSETS;
            case "plugin" -> PLUGIN;
            case "certificates" -> CERTIFICATES;
            case "release" -> RELEASE;
            default -> OTHER;
        };
    }

    static String subject(JournalEntry entry) {
        return Stream.concat(entry.before().keySet().stream(), entry.after().keySet().stream())
                .min(Comparator.naturalOrder())
                .orElse("");
    }
}
