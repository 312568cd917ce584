package io.gregor.internal.storage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.server.common.CheckpointFile;

/**
 * The replicas of this broker that lack records which they once had. The list is kept in a file, because the
 * checkpoints that showed the loss are soon rewritten. Shared: any thread may read; changes are made one at a time.
 */
public final class IncompleteReplicas {
    /** The file in the metadata directory. It exists only while a replica is incomplete. */
    public static final String FILE_NAME = "incomplete-replicas";

    private static final int VERSION = 0;

    private final Path file;
    private volatile Map<TopicIdPartition, Replica> replicas = Map.of();

    /**
     * One incomplete replica.
     *
     * @param endOffset the replica is whole again if a start finds its log with at least this end offset; 0 if its log
     *     directory is gone, so that the end is unknown; {@link #COPYING} if no end offset can show that
     */
    public record Replica(TopicIdPartition id, long endOffset) {
        /** The log is a copy that may not be finished. It is whole when the leader takes it into the ISR. */
        public static final long COPYING = -1;

        /** What is known about the loss, for the operator. */
        public String evidence() {
            if (endOffset == COPYING) {
                return "its log is an unfinished copy";
            }
            return endOffset == 0
                    ? "its log directory is not in log.dirs, or was formatted again"
                    : "its log is missing or ends before offset=" + endOffset + ", which it had reached";
        }
    }

    /**
     * Reads the file, if there is one.
     *
     * @throws StorageFaultException if it is damaged
     */
    public IncompleteReplicas(Path metadataDirectory) {
        file = metadataDirectory.resolve(FILE_NAME);
        SmallFiles.requireIntact(
                file,
                path -> replicas = with(checkpoint().read()),
                "restore it; if you delete it, a replica that lacks records can lead, and the others then drop theirs");
    }

    /** Whether all replicas are whole. */
    public boolean isEmpty() {
        return replicas.isEmpty();
    }

    /** The incomplete replicas, in no order. */
    public Collection<Replica> all() {
        return replicas.values();
    }

    /** The replica of this partition, if it is incomplete. */
    public Optional<Replica> find(TopicIdPartition id) {
        return Optional.ofNullable(replicas.get(id));
    }

    /**
     * Adds or replaces replicas, and removes others. Blocks until that is on the disk.
     *
     * @throws StorageFaultException if the file cannot be written; nothing has changed then
     */
    public void update(Collection<Replica> incomplete, Collection<TopicIdPartition> whole) {
        Map<TopicIdPartition, Replica> next = new HashMap<>(with(incomplete));
        whole.forEach(next::remove);
        if (next.equals(replicas)) {
            return;
        }
        try {
            if (next.isEmpty()) {
                Files.deleteIfExists(file);
                Utils.flushDir(file.getParent());
            } else {
                checkpoint().write(next.values());
            }
        } catch (IOException fault) {
            throw DiskAccess.explain(file, fault);
        }
        replicas = Map.copyOf(next);
    }

    private Map<TopicIdPartition, Replica> with(Collection<Replica> added) {
        Map<TopicIdPartition, Replica> all = new HashMap<>(replicas);
        added.forEach(replica -> all.put(replica.id(), replica));
        return Map.copyOf(all);
    }

    private CheckpointFile<Replica> checkpoint() throws IOException {
        return new CheckpointFile<>(file.toFile(), VERSION, new Line());
    }

    /** Topic, partition, topic id and end offset, with spaces between them. */
    private static final class Line implements CheckpointFile.EntryFormatter<Replica> {
        @Override
        public String toString(Replica replica) {
            TopicIdPartition id = replica.id();
            return id.topic() + " " + id.partition() + " " + id.topicId() + " " + replica.endOffset();
        }

        @Override
        public Optional<Replica> fromString(String line) {
            List<String> words = List.of(line.split(" ", -1));
            if (words.size() != 4) {
                return Optional.empty();
            }
            TopicIdPartition id =
                    new TopicIdPartition(Uuid.fromString(words.get(2)), Integer.parseInt(words.get(1)), words.get(0));
            return Optional.of(new Replica(id, Long.parseLong(words.get(3))));
        }
    }
}
