package io.gregor.shell.internal.journal;

import io.gregor.internal.change.LiveConfig.JournalEntry;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.Resource;
import org.apache.kafka.common.resource.ResourceType;

/** Tests whether a user who may read the journal may also see what an entry is about. Immutable. */
public record VisibleChanges(Rights rights) implements Predicate<JournalEntry> {
    /** Asks the authorizer about the user. */
    public interface Rights {
        boolean may(AclOperation operation, ResourceType type, String name);
    }

    @Override
    public boolean test(JournalEntry entry) {
        return seesSubject(entry)
                && Stream.of(OlderEntries.topics(entry.context()).split(",", -1))
                        .allMatch(topic ->
                                topic.isEmpty() || rights.may(AclOperation.DESCRIBE, ResourceType.TOPIC, topic));
    }

    /** Demands what Kafka demands of a client that asks for the same. */
    private boolean seesSubject(JournalEntry entry) {
        String name = EntryKind.subject(entry).replaceFirst("^[^/]*/", "").replaceFirst("/[^/]*\\z", "");
        return switch (EntryKind.of(entry)) {
            case ACL, SCRAM -> rights.may(AclOperation.DESCRIBE, ResourceType.CLUSTER, Resource.CLUSTER_NAME);
            case TOPIC ->
                rights.may(
                        entry.after().isEmpty() ? AclOperation.DESCRIBE : AclOperation.DESCRIBE_CONFIGS,
                        ResourceType.TOPIC,
                        name);
            case NEW_TOPIC, DELETED_TOPIC, PARTITIONS -> rights.may(AclOperation.DESCRIBE, ResourceType.TOPIC, name);
            case OFFSETS -> rights.may(AclOperation.DESCRIBE, ResourceType.GROUP, name);
            default -> true;
        };
    }
}
