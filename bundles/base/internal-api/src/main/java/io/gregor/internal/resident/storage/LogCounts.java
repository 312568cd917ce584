package io.gregor.internal.resident.storage;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.File;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.storage.internals.log.LogManager;

/**
 * The number of logs in each log directory, from which the place of a new log follows. Kafka's log manager counts all
 * logs for each new one. This counts them again only after one has left. Shared: any thread.
 */
final class LogCounts {
    /** By absolute path. Empty if the logs have to be counted. */
    @GuardedBy("this")
    private final Map<String, Integer> counts = new HashMap<>();

    /** The online directories that are not cordoned, those with the fewest logs first. If there is none, one that is. */
    synchronized List<File> emptiestFirst(LogManager manager) {
        if (counts.isEmpty()) {
            manager.allLogs().forEach(log -> counts.merge(log.parentDir(), 1, Integer::sum));
        }
        Map<String, Integer> now = counts;
        List<File> online = List.copyOf(manager.liveLogDirs());
        List<File> open = online.stream()
                .filter(directory -> !manager.cordonedLogDirs().contains(directory.getPath()))
                .sorted(Comparator.comparingInt(directory -> now.getOrDefault(directory.getAbsolutePath(), 0)))
                .toList();
        return open.isEmpty() ? online.stream().limit(1).toList() : open;
    }

    synchronized void added(File directory) {
        if (!counts.isEmpty()) {
            counts.merge(directory.getAbsolutePath(), 1, Integer::sum);
        }
    }

    /** Called after a log has left its directory. */
    synchronized void forget() {
        counts.clear();
    }
}
