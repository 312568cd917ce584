package io.gregor.replication.internal;

import io.gregor.shared.room.LogRoom;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.image.LocalReplicaChanges;
import org.apache.kafka.storage.internals.log.LogManager;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides which new partitions get a log. The others wait for {@link LogRoom room}, and the rest of the broker works
 * on. Internal topics never wait, because all clients depend on them. Owned by {@link LeadershipChanges}, under its lock.
 */
final class LogAdmission {
    private static final Logger LOGGER = LoggerFactory.getLogger("state.change.logger");

    private final LogManager logs;
    private final Set<TopicPartition> waiting = new HashSet<>();

    LogAdmission(LogManager logs) {
        this.logs = logs;
    }

    /** Decides on the partitions of a change, before it is applied. */
    void decide(LocalReplicaChanges changes) {
        changes.deletes().forEach(waiting::remove);
        List<TopicPartition> wanted = Stream.of(
                        changes.leaders().keySet(), changes.followers().keySet())
                .flatMap(Set::stream)
                .filter(one ->
                        !Topic.isInternal(one.topic()) && logs.getLog(one).isEmpty())
                .toList();
        if (wanted.isEmpty()) {
            return;
        }
        LogRoom room = LogRoom.beside(logs);
        int admitted = (int) Math.min(room.logs(), wanted.size());
        wanted.subList(0, admitted).forEach(waiting::remove);
        if (waiting.addAll(wanted.subList(admitted, wanted.size()))) {
            LOGGER.error(
                    "partitions wait for room and serve no client: count={} example={} reason={}",
                    waiting.size(),
                    wanted.get(admitted),
                    room.shortage());
        }
    }

    boolean isWaiting(TopicPartition partition) {
        return waiting.contains(partition);
    }

    Set<TopicPartition> waiting() {
        return Set.copyOf(waiting);
    }

    /** Whether a waiting partition would now get its log. */
    boolean hasRoomAgain() {
        return !waiting.isEmpty() && LogRoom.beside(logs).logs() > 0;
    }
}
