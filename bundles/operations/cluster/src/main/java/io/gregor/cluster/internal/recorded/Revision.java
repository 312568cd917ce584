package io.gregor.cluster.internal.recorded;

import io.gregor.internal.node.Role;
import io.gregor.internal.rollout.LocalPlugins;
import io.gregor.internal.rollout.RolloutKind;
import io.gregor.internal.rollout.RolloutTerms;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * The last rollout of a plugin or a {@code .cfg} file. The names of the components are stored and sent. Immutable.
 *
 * @param offset a rising number, and at least the offset of the metadata when the rollout began. It orders the rollouts of a
 *     subject whatever the nodes' clocks say
 * @param timeMs orders those with one offset
 * @param spared the incarnation of each node that ran but was skipped; it gets the change after its next start
 * @param withdrawn the digests of the versions that an undo has taken back, oldest first
 * @param majors for a library, the digest of the last rollout of each major version; a plugin may still need an earlier one
 */
public record Revision(
        String kind,
        String subject,
        String digest,
        String rollout,
        RolloutTerms terms,
        long offset,
        long timeMs,
        Map<Integer, String> spared,
        List<String> withdrawn,
        Map<Integer, String> majors) {
    static final Comparator<Revision> ORDER = Comparator.comparingLong(Revision::offset)
            .thenComparingLong(Revision::timeMs)
            .thenComparing(Revision::rollout)
            .thenComparing(Revision::subject);

    /** Release 0.4 knows only the last version. */
    public Revision {
        withdrawn = Objects.requireNonNullElse(withdrawn, List.of());
        majors = Objects.requireNonNullElse(majors, Map.of());
    }

    public boolean follows(Revision other) {
        return subject.equals(other.subject) && ORDER.compare(this, other) > 0;
    }

    public boolean removes() {
        return digest.equals(RolloutKind.REMOVAL);
    }

    /** Whether a node with these roles is to get it. */
    public boolean covers(Set<Role> roles) {
        return roles.contains(Role.BROKER) || terms.hasControllers();
    }

    public LocalPlugins.Wanted wanted() {
        return new LocalPlugins.Wanted(subject, digest, withdrawn, rollout);
    }

    /** The library's other major versions, as the revisions by which a broker asks for their files. */
    public List<Revision> spares() {
        return majors.values().stream()
                .filter(other -> !other.equals(digest))
                .map(other ->
                        new Revision(kind, subject, other, rollout, terms, offset, timeMs, spared, List.of(), Map.of()))
                .toList();
    }
}
