package io.gregor.storage.internal;

import io.gregor.internal.storage.IncompleteReplicas;
import io.gregor.internal.storage.IncompleteReplicas.Hole;
import io.gregor.internal.storage.IncompleteReplicas.Replica;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;
import org.apache.kafka.common.DirectoryId;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.storage.internals.log.LogManager;
import org.apache.kafka.storage.internals.log.UnifiedLog;

/**
 * Finds the replicas that start with fewer records than they had, and those that have them back. Immutable. Used once,
 * by the metadata loader thread.
 *
 * @param assigned this broker's replicas, each with the directory that the metadata names
 */
record LossSurvey(
        Map<TopicIdPartition, Uuid> assigned,
        Predicate<TopicIdPartition> mayBeElected,
        List<StoredLogs> directories,
        LogManager manager,
        IncompleteReplicas incomplete) {
    /** Notes the logs and the segments that are gone. */
    void beforeLoading() {
        List<Replica> missing = new ArrayList<>();
        assigned.forEach((id, directory) -> {
            Optional<StoredLogs> holding =
                    directories.stream().filter(one -> one.hasCurrent(id)).findFirst();
            if (holding.isPresent()) {
                withHole(id, holding.get()).ifPresent(missing::add);
            } else if (directories.stream().anyMatch(one -> one.id().equals(directory) && one.hasFuture(id))) {
                missing.add(new Replica(id, Replica.COPYING));
            } else if (incomplete.find(id).isEmpty()) {
                endOfMissing(id, directory).ifPresent(end -> missing.add(new Replica(id, end)));
            }
        });
        incomplete.update(
                missing,
                incomplete.all().stream()
                        .map(Replica::id)
                        .filter(id -> !assigned.containsKey(id))
                        .toList());
    }

    private Optional<Replica> withHole(TopicIdPartition id, StoredLogs directory) {
        Optional<Replica> known = incomplete.find(id);
        long end = known.map(Replica::endOffset).orElse(directory.recoveryPoint(id));
        return directory.deletedSegments(id).note(known).map(hole -> new Replica(id, end, Optional.of(hole)));
    }

    /** Empty if the log may be in a failed directory, or if it is still to be created. */
    private OptionalLong endOfMissing(TopicIdPartition id, Uuid directory) {
        boolean isElsewhere = !DirectoryId.isOnline(
                directory, manager.directoryIds().values().stream().sorted().toList());
        if (isElsewhere && manager.hasOfflineLogDirs()) {
            return OptionalLong.empty();
        }
        long end = directories.stream().mapToLong(one -> one.endOfMissing(id)).reduce(0, Math::max);
        boolean isEmptied = mayBeElected.test(id)
                && directories.stream().anyMatch(one -> one.id().equals(directory) && one.looksUnused());
        return end > 0 || isElsewhere || isEmptied ? OptionalLong.of(end) : OptionalLong.empty();
    }

    /** Notes the logs that end below their recovery point, and forgets those that the operator has put back. */
    void afterLoading() throws IOException {
        List<Replica> cut = new ArrayList<>();
        List<TopicIdPartition> whole = new ArrayList<>();
        for (TopicIdPartition id : assigned.keySet()) {
            UnifiedLog log = manager.getLog(id.topicPartition()).orElse(null);
            long wanted = incomplete.find(id).map(Replica::endOffset).orElse(0L);
            Optional<Hole> hole = incomplete.find(id).flatMap(Replica::hole);
            if (log == null && hole.isPresent()) {
                // Its directory has failed, so the cleaner is not paused for it. The next start finds the hole again.
                cut.add(new Replica(id, wanted));
            }
            if (log == null || wanted == Replica.COPYING) {
                continue;
            }
            for (StoredLogs directory : directories) {
                wanted = directory.hasCurrent(id) ? Math.max(wanted, directory.recoveryPoint(id)) : wanted;
            }
            if (log.logEndOffset() < wanted || hole.isPresent()) {
                cut.add(new Replica(id, wanted, hole));
            } else {
                whole.add(id);
            }
        }
        incomplete.update(cut, whole);
        for (Replica replica : incomplete.all()) {
            restoreHighWatermark(replica.id());
        }
    }

    /** No partition opens the log while it waits, but its high watermark later decides what is set aside. */
    private void restoreHighWatermark(TopicIdPartition id) throws IOException {
        UnifiedLog log = manager.getLog(id.topicPartition()).orElse(null);
        for (StoredLogs directory : directories) {
            if (log != null && directory.hasCurrent(id)) {
                log.updateHighWatermark(directory.highWatermark(id));
            }
        }
    }
}
