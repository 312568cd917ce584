package io.gregor.replication.internal.damage;

import io.gregor.internal.replication.LogVerifier.Verified;
import io.gregor.internal.storage.IncompleteReplicas.Replica;
import io.gregor.replication.internal.partition.Partition;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.image.TopicsImage;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** How far the check of one whole log is. Owned by the healer thread; any thread may use the result. */
final class Verification {
    private static final Logger LOGGER = LoggerFactory.getLogger(Verification.class);

    private final Partition partition;
    private final CompletableFuture<Verified> result = new CompletableFuture<>();
    private final List<Long> damagedOffsets = new ArrayList<>();
    private final HoleSearch holes = new HoleSearch();
    private long nextOffset;
    private long endOffset = -1;
    private long bytes;

    /** Null until the check has ended, and empty if it is complete. */
    private @Nullable String failure;

    Verification(Partition partition) {
        this.partition = partition;
    }

    Partition partition() {
        return partition;
    }

    CompletableFuture<Verified> result() {
        return result;
    }

    HoleSearch holes() {
        return holes;
    }

    long nextOffset() {
        return nextOffset;
    }

    void checked(PinnedSegment pinned, List<Damage> damages) {
        if (endOffset < 0) {
            // The check does not chase the producers.
            endOffset = pinned.log().logEndOffset();
        }
        bytes += pinned.bytes();
        damages.forEach(damage -> damagedOffsets.add(damage.offset()));
        if (pinned.endOffset() >= endOffset
                || pinned.segment() == pinned.log().activeSegment()
                || pinned.endOffset() <= nextOffset) {
            end("");
        }
        nextOffset = pinned.endOffset();
    }

    void end(String why) {
        failure = why;
    }

    void endWithoutLog() {
        end(knownLoss().isPresent() ? "the replica waits for a leader" : "the replica was deleted or has gone offline");
    }

    private Optional<String> knownLoss() {
        TopicIdPartition id = new TopicIdPartition(partition.topicId(), partition.topicPartition());
        return partition.broker().logs().incomplete().find(id).map(Replica::evidence);
    }

    boolean hasEnded() {
        return failure != null;
    }

    /** Completes the result. */
    void publish(TopicsImage topics) {
        int replicas = topics.partitionReplicas(
                        partition.topicId(), partition.topicPartition().partition())
                .size();
        String loss = knownLoss().orElseGet(holes::evidence);
        String why = Objects.requireNonNull(failure);
        LOGGER.info(
                "log is verified: partition={} bytes={} damagedRanges={} complete={}{}",
                partition.topicPartition(),
                bytes,
                damagedOffsets.size(),
                why.isEmpty(),
                loss.isEmpty() ? "" : " lacksRecords=" + loss);
        result.complete(
                new Verified(partition.topicPartition(), bytes, List.copyOf(damagedOffsets), why, loss, replicas > 1));
    }
}
