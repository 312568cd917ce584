package io.gregor.cluster.internal.rollout;

import io.gregor.cluster.internal.recorded.Revision;
import io.gregor.internal.rollout.Change;
import java.util.List;
import java.util.OptionalInt;

/**
 * A rollout that this node has not taken part in, with its files. Immutable.
 *
 * @param revisions one for each part of the change
 * @param sender the node that has sent the files; empty if this one had them
 */
public record Missed(List<Revision> revisions, Change change, OptionalInt sender) {
    public String rollout() {
        return revisions.get(0).rollout();
    }

    String who() {
        return revisions.get(0).terms().who();
    }

    /** The change with the id of its rollout in each part. */
    Change named() {
        return Change.of(change.all().stream()
                .map(part -> part.with(Change.ROLLOUT, rollout()))
                .toList());
    }

    /** Where this node stands with it. The text continues the verb. */
    Status status(boolean isOpen, boolean isKept, String verb, String rest) {
        String from = sender.isPresent() ? " from node " + sender.getAsInt() : "";
        return new Status(rollout(), change.title(), sender.orElse(-1), isOpen, isKept, verb + from + rest);
    }
}
