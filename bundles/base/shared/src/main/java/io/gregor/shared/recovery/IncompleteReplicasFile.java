package io.gregor.shared.recovery;

import io.gregor.internal.storage.IncompleteReplicas;
import io.gregor.internal.storage.IncompleteReplicas.Replica;
import io.gregor.internal.storage.StorageFaultException;
import io.gregor.shared.disk.DiskAccess;
import io.gregor.shared.disk.SmallFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.server.common.CheckpointFile;

/**
 * Keeps the list of incomplete replicas in a file, because the checkpoints that showed the loss are soon rewritten.
 * Shared: any thread may read; changes are made one at a time.
 *
 * @param content what the file has, and the holes, which the logs' folders keep; it outlives this object
 */
public record IncompleteReplicasFile(Path metadataDirectory, AtomicReference<Map<TopicIdPartition, Replica>> content)
        implements IncompleteReplicas {
    /** The file in the metadata directory. It exists only while a replica is incomplete. */
    public static final String FILE_NAME = "incomplete-replicas";

    private static final int VERSION = 0;

    /**
     * Reads the file, if there is one.
     *
     * @throws StorageFaultException if it is damaged
     */
    public static IncompleteReplicasFile read(Path metadataDirectory) {
        var list = new IncompleteReplicasFile(metadataDirectory, new AtomicReference<>(Map.of()));
        SmallFiles.requireIntact(
                list.file(),
                path -> list.content.set(list.with(list.checkpoint().read())),
                "restore it; if you delete it, a replica that lacks records can lead, and the others then drop theirs");
        return list;
    }

    @Override
    public boolean isEmpty() {
        return replicas().isEmpty();
    }

    @Override
    public Collection<Replica> all() {
        return replicas().values();
    }

    @Override
    public Optional<Replica> find(TopicIdPartition id) {
        return Optional.ofNullable(replicas().get(id));
    }

    @Override
    public void update(Collection<Replica> incomplete, Collection<TopicIdPartition> whole) {
        Map<TopicIdPartition, Replica> next = new HashMap<>(with(incomplete));
        whole.forEach(next::remove);
        if (next.equals(replicas())) {
            return;
        }
        try {
            if (next.isEmpty()) {
                Files.deleteIfExists(file());
                Utils.flushDir(metadataDirectory);
            } else {
                checkpoint().write(next.values());
            }
        } catch (IOException fault) {
            throw DiskAccess.explain(file(), fault);
        }
        content.set(Map.copyOf(next));
    }

    private Path file() {
        return metadataDirectory.resolve(FILE_NAME);
    }

    private Map<TopicIdPartition, Replica> replicas() {
        return Objects.requireNonNull(content.get());
    }

    private Map<TopicIdPartition, Replica> with(Collection<Replica> added) {
        Map<TopicIdPartition, Replica> all = new HashMap<>(replicas());
        added.forEach(replica -> all.put(replica.id(), replica));
        return Map.copyOf(all);
    }

    private CheckpointFile<Replica> checkpoint() throws IOException {
        return new CheckpointFile<>(file().toFile(), VERSION, new Line());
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
