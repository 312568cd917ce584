package io.gregor.cluster.internal.recorded;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The last revision of each subject, oldest first. Records only grow by merging, so an older one takes nothing away, and nodes
 * that store at the same moment still end with the same. The name of the component is stored and sent. Immutable.
 */
public record PluginRecord(List<Revision> revisions) {
    public static final PluginRecord EMPTY = new PluginRecord(List.of());

    /** Returns the record with those of these revisions that are later than its own. */
    public PluginRecord with(Collection<Revision> others) {
        Map<String, Revision> bySubject = new HashMap<>();
        Stream.concat(revisions.stream(), others.stream())
                .forEach(one -> bySubject.merge(one.subject(), one, (own, other) -> other.follows(own) ? other : own));
        return new PluginRecord(
                bySubject.values().stream().sorted(Revision.ORDER).toList());
    }

    public Optional<Revision> of(String subject) {
        return revisions.stream().filter(one -> one.subject().equals(subject)).findFirst();
    }

    /** Whether it has neither this revision nor a later one of its subject. */
    public boolean lacks(Revision revision) {
        return of(revision.subject()).map(revision::follows).orElse(true);
    }

    public boolean hasLater(Revision revision) {
        return of(revision.subject()).filter(own -> own.follows(revision)).isPresent();
    }

    public boolean hasRollout(String rollout) {
        return revisions.stream().anyMatch(one -> one.rollout().equals(rollout));
    }
}
