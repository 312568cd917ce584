package io.gregor.storage.internal;

import io.gregor.internal.storage.IncompleteReplicas;
import io.gregor.internal.storage.IncompleteReplicas.Replica;
import io.gregor.internal.storage.SegmentList;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.storage.internals.log.LogManager;
import org.apache.kafka.storage.internals.log.UnifiedLog;

/**
 * The incomplete replicas of a running broker. When a hole is cut off, accepted or deleted, its note goes, and the cleaner
 * and retention may touch the log again. Shared: any thread.
 */
final class LoadedLosses implements IncompleteReplicas {
    private final IncompleteReplicas stored;
    private final LogManager manager;
    private final Object lock = new Object();

    LoadedLosses(IncompleteReplicas stored, LogManager manager) {
        this.stored = stored;
        this.manager = manager;
    }

    @Override
    public boolean isEmpty() {
        return stored.isEmpty();
    }

    @Override
    public Collection<Replica> all() {
        return stored.all();
    }

    @Override
    public Optional<Replica> find(TopicIdPartition id) {
        return stored.find(id);
    }

    @Override
    public void update(Collection<Replica> incomplete, Collection<TopicIdPartition> whole) {
        List<TopicIdPartition> closed = new ArrayList<>(whole);
        incomplete.stream().filter(one -> one.hole().isEmpty()).forEach(one -> closed.add(one.id()));
        synchronized (lock) {
            closed.removeIf(id -> find(id).flatMap(Replica::hole).isEmpty());
            stored.update(incomplete, whole);
        }
        for (TopicIdPartition id : closed) {
            manager.getLog(id.topicPartition()).ifPresent(LoadedLosses::deleteNote);
            manager.resumeCleaning(id.topicPartition());
        }
    }

    private static void deleteNote(UnifiedLog log) {
        try {
            SegmentList.MISSING.write(log.dir().toPath(), List.of());
        } catch (IOException e) {
            log.logDirFailureChannel().maybeAddOfflineLogDir(log.parentDir(), "cannot write directory=" + log.dir(), e);
        }
    }
}
