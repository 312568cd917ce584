package io.gregor.replication.internal.damage;

import io.gregor.replication.internal.partition.BrokerContext;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.record.internal.FileRecords;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.metadata.PartitionRegistration;
import org.apache.kafka.metadata.Replicas;
import org.apache.kafka.storage.internals.log.LogSegment;
import org.apache.kafka.storage.internals.log.UnifiedLog;

/**
 * Fetches what other replicas have in place of the damaged ranges of one segment, proves it, and collects it in a
 * temporary file. Owned by the healer thread.
 *
 * <p>A batch is the right one if it is of this topic id, its CRC is valid, and its leader epoch is the one that this
 * log's epoch checkpoint has for its offset: one leader writes an offset once. All batches of the range are there if
 * they have exactly its size. Fewer bytes are accepted only from a replica that has compacted the range further, see
 * {@link #requireCompactable}.
 */
final class Replacements implements AutoCloseable {
    private final PinnedSegment pinned;
    private final PartitionRegistration registration;
    private final OtherReplicas others;
    private final FileRecords scratch;
    private final Set<String> obstacles = new LinkedHashSet<>();

    /** Whole batches for a damaged range. They can be read until {@link Replacements#close}. */
    record Replacement(Damage damage, int brokerId, FileRecords records) {
        boolean isExact() {
            return records.sizeInBytes() == damage.bytes();
        }
    }

    /** A replica has no usable replacement. The message is a clause about its broker. */
    private static final class RefusedException extends Exception {
        private static final long serialVersionUID = 1;

        RefusedException(String clause) {
            super(clause, null, false, false);
        }
    }

    Replacements(PinnedSegment pinned, PartitionRegistration registration, OtherReplicas others) throws IOException {
        this.pinned = pinned;
        this.registration = registration;
        this.others = others;
        this.scratch =
                FileRecords.open(pinned.sibling(PinnedSegment.temporarySuffix()).toFile());
    }

    /** The other brokers of the partition, those in the ISR first. */
    List<Integer> brokers() {
        return IntStream.concat(IntStream.of(registration.isr), IntStream.of(registration.replicas))
                .distinct()
                .filter(id -> id != pinned.partition().broker().id())
                .boxed()
                .toList();
    }

    /** Why ranges have no replacement. */
    String obstacle() {
        return obstacles.stream().limit(brokers().size()).collect(Collectors.joining(", "));
    }

    /** The first replacement of the same size, or else the largest one. */
    Optional<Replacement> find(Damage damage) throws IOException {
        Replacement best = null;
        List<String> refusals = new ArrayList<>();
        for (int brokerId : brokers()) {
            int start = scratch.sizeInBytes();
            try {
                fetch(brokerId, damage);
                Replacement found =
                        new Replacement(damage, brokerId, scratch.slice(start, scratch.sizeInBytes() - start));
                if (found.isExact()) {
                    return Optional.of(found);
                }
                requireCompactable(brokerId, damage);
                if (best == null
                        || found.records().sizeInBytes() > best.records().sizeInBytes()) {
                    best = found;
                }
            } catch (RefusedException refused) {
                scratch.truncateTo(start);
                refusals.add("broker " + brokerId + " " + refused.getMessage());
            }
        }
        if (best == null) {
            obstacles.addAll(refusals);
        }
        return Optional.ofNullable(best);
    }

    private void fetch(int brokerId, Damage damage) throws IOException, RefusedException {
        long limit = (long) scratch.sizeInBytes() + damage.bytes();
        long next = damage.offset();
        while (next < damage.endOffset()) {
            MemoryRecords records = read(brokerId, Math.max(next, pinned.log().logStartOffset()));
            long before = next;
            int bytes = 0;
            try {
                // The iterator must not look at the batch behind the range, which may be damaged there.
                for (Iterator<? extends RecordBatch> all = records.batches().iterator();
                        next < damage.endOffset() && all.hasNext(); ) {
                    RecordBatch batch = all.next();
                    if (batch.baseOffset() >= damage.endOffset()) {
                        next = damage.endOffset();
                    } else {
                        prove(batch, next, damage.endOffset());
                        bytes += batch.sizeInBytes();
                        next = batch.nextOffset();
                    }
                }
            } catch (KafkaException unreadable) {
                throw new RefusedException("is damaged there too");
            }
            if (next == before) {
                throw new RefusedException("has no such records below its high watermark");
            }
            if ((long) scratch.sizeInBytes() + bytes > limit) {
                throw new RefusedException("has more bytes for these offsets");
            }
            scratch.append(records.slice(0, bytes));
        }
    }

    private MemoryRecords read(int brokerId, long offset) throws RefusedException {
        try {
            return others.read(brokerId, pinned.id(), offset);
        } catch (IOException e) {
            throw new RefusedException(String.valueOf(e.getMessage()));
        }
    }

    private void prove(RecordBatch batch, long minOffset, long endOffset) throws RefusedException {
        batch.ensureValid();
        if (batch.baseOffset() < minOffset || batch.lastOffset() >= endOffset) {
            throw new RefusedException("has other batches at these offsets");
        }
        OptionalInt epoch = pinned.log().leaderEpochCache().epochForOffset(batch.lastOffset());
        if (epoch.isEmpty()) {
            throw new RefusedException("cannot be compared, as this log has no leader epoch for these offsets");
        }
        if (epoch.getAsInt() != batch.partitionLeaderEpoch()) {
            throw new RefusedException("has records of another leader epoch there");
        }
    }

    /**
     * What the other cleaner has removed must be superseded in this log too, so both are in the ISR. And it must not have
     * removed a tombstone or a transaction marker yet, because this log may still have the older records that those
     * cover. The other conditions are those under which the cleaner replaces a segment.
     */
    private void requireCompactable(int brokerId, Damage damage) throws IOException, RefusedException {
        UnifiedLog log = pinned.log();
        if (!log.config().compact) {
            throw new RefusedException("has fewer bytes for these offsets");
        }
        BrokerContext broker = pinned.partition().broker();
        if (!Replicas.contains(registration.isr, brokerId) || !Replicas.contains(registration.isr, broker.id())) {
            throw new RefusedException("has compacted these offsets, and one of the two replicas is out of sync");
        }
        if (pinned.endOffset() > Math.min(log.activeSegment().baseOffset(), log.lastStableOffset())
                || pinned.bytes() != pinned.segment().size()) {
            throw new RefusedException("has compacted these offsets, which this log cannot compact yet");
        }
        OptionalLong writtenMs = writtenAfterMs(damage);
        if (writtenMs.isPresent()
                && broker.time().milliseconds() - writtenMs.getAsLong() >= log.config().deleteRetentionMs) {
            throw new RefusedException("has compacted these offsets, and may have removed tombstones");
        }
    }

    /** The time of the records before the range; empty if there are none. */
    private OptionalLong writtenAfterMs(Damage damage) throws IOException {
        long priorMs = damage.priorTimestampMs();
        if (damage.position() == 0) {
            List<LogSegment> earlier = pinned.log().logSegments(0, pinned.baseOffset());
            if (earlier.isEmpty()) {
                return OptionalLong.empty();
            }
            priorMs = earlier.get(earlier.size() - 1).largestTimestamp();
        }
        return OptionalLong.of(Math.min(priorMs, pinned.segment().lastModified()));
    }

    @Override
    public void close() throws IOException {
        scratch.deleteIfExists();
    }
}
