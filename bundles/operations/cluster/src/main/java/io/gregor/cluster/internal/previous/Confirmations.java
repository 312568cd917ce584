package io.gregor.cluster.internal.previous;

import io.gregor.cluster.internal.recorded.KeptRevisions;
import io.gregor.cluster.internal.recorded.Revision;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/** Which of its applied revisions this node knows to be the cluster's last. That ends with the process. Shared: any thread. */
final class Confirmations {
    private final KeptRevisions applied;
    private final Set<Revision> confirmed = ConcurrentHashMap.newKeySet();

    Confirmations(KeptRevisions applied) {
        this.applied = applied;
        applied.watch(added -> {
            confirmed.addAll(added);
            confirmed.retainAll(applied.record().revisions());
        });
    }

    /** Has the oldest revision first. Release 0.4 cannot take {@code .cfg} files. */
    Inventory inventory() {
        return new Inventory(
                applied.record().revisions().stream()
                        .filter(one -> !one.subject().endsWith(".cfg"))
                        .toList(),
                Set.copyOf(confirmed));
    }

    void confirm(Revision revision) {
        confirmed.add(revision);
    }

    void doubt(Predicate<Revision> which) {
        confirmed.removeIf(which);
    }
}
