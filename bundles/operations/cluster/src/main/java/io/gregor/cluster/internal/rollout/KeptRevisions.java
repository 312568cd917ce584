package io.gregor.cluster.internal.rollout;

import io.gregor.shared.payload.JsonPayload;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This node's {@link Inventory}. The revisions are in a file; their confirmations end with the process. Shared: any
 * thread. The lock makes the writers take turns; {@link #inventory} does not take it.
 */
public final class KeptRevisions {
    private static final Logger LOGGER = LoggerFactory.getLogger(KeptRevisions.class);

    private final Path file;
    private final String clusterId;
    private final Set<Revision> confirmed = ConcurrentHashMap.newKeySet();
    private volatile List<Revision> kept = List.of();

    private record Stored(String clusterId, List<Revision> revisions) {}

    /** Reads the file, unless it is from another cluster. */
    public KeptRevisions(Path file, String clusterId) {
        this.file = file;
        this.clusterId = clusterId;
        try {
            if (Files.exists(file)) {
                Stored stored = JsonPayload.read(Files.readAllBytes(file), Stored.class);
                kept = clusterId.equals(stored.clusterId()) ? List.copyOf(stored.revisions()) : List.of();
            }
        } catch (IOException | RuntimeException fault) {
            LOGGER.warn(
                    "the list of rollouts cannot be read, so the other brokers send them again: file={} reason={}",
                    file,
                    fault.toString());
        }
    }

    /** Has the oldest revision first. */
    Inventory inventory() {
        return new Inventory(kept, Set.copyOf(confirmed));
    }

    /** The change is in effect already, so a file that cannot be written does not fail it. */
    synchronized void add(Revision revision) {
        kept = Stream.concat(kept.stream().filter(old -> !old.hasSubjectOf(revision)), Stream.of(revision))
                .sorted(Revision.ORDER)
                .toList();
        confirmed.retainAll(kept);
        confirmed.add(revision);
        try {
            JsonPayload.store(file, new Stored(clusterId, kept));
        } catch (IOException fault) {
            LOGGER.error(
                    "the list of rollouts cannot be written: file={} reason={}; check the disk of the home",
                    file,
                    fault.toString());
        }
    }

    void confirm(Revision revision) {
        confirmed.add(revision);
    }

    void doubt(Predicate<Revision> which) {
        confirmed.removeIf(which);
    }
}
