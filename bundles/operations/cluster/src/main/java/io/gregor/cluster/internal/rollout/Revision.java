package io.gregor.cluster.internal.rollout;

import io.gregor.internal.rollout.RolloutTerms;
import java.util.Comparator;
import java.util.Map;

/**
 * A rollout that nodes which have missed it get later. The names of the components are stored and sent. Immutable.
 *
 * @param offset of the metadata when it began; it orders the rollouts of a subject whatever the nodes' clocks say
 * @param timeMs orders those with one offset
 * @param spared the incarnation of each node that ran but was skipped; it gets the change after its next start
 */
record Revision(
        String kind,
        String subject,
        String digest,
        String rollout,
        RolloutTerms terms,
        long offset,
        long timeMs,
        Map<Integer, String> spared) {
    static final Comparator<Revision> ORDER = Comparator.comparingLong(Revision::offset)
            .thenComparingLong(Revision::timeMs)
            .thenComparing(Revision::rollout);

    boolean follows(Revision other) {
        return hasSubjectOf(other) && ORDER.compare(this, other) > 0;
    }

    boolean hasSubjectOf(Revision other) {
        return kind.equals(other.kind) && subject.equals(other.subject);
    }
}
