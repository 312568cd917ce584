package io.gregor.replication.internal.damage;

import io.gregor.replication.internal.damage.Replacements.Replacement;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.metadata.PartitionRegistration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One attempt to heal a segment: fetch and prove, take the turn, keep the file, write. Owned by the healer thread.
 *
 * @param registration the partition's replicas and ISR
 */
record RepairAttempt(DamagedSegment damaged, PartitionRegistration registration, OtherReplicas others) {
    private static final Logger LOGGER = LoggerFactory.getLogger(RepairAttempt.class);

    /** Returns why nothing was written; empty if at least one range was replaced. */
    Optional<String> run(Time time) throws IOException {
        PinnedSegment pinned = damaged.pinned();
        List<Damage> damages = damaged.damages();
        if (registration.replicas.length < 2) {
            return Optional.of("the partition has no other replica");
        }
        if (!KeptFiles.hasRoom(pinned, damages.stream().mapToLong(Damage::bytes).sum())) {
            return Optional.of("the disk has no room to keep the damaged file");
        }
        try (Replacements replacements = new Replacements(pinned, registration, others)) {
            List<Replacement> found = new ArrayList<>();
            for (Damage damage : damages) {
                replacements.find(damage).ifPresent(found::add);
            }
            if (found.size() < damages.size()) {
                // A new segment cannot be built around a range that stays damaged.
                found.removeIf(one -> !one.isExact());
            }
            if (found.isEmpty()) {
                return Optional.of(replacements.obstacle());
            }
            // Each replica announces its turn before it asks, so of two that begin together at least one gives way.
            damaged.beginTurn(time.hiResClockMs());
            for (int brokerId : replacements.brokers()) {
                if (others.isHealing(brokerId, pinned.id())) {
                    return Optional.of("broker " + brokerId + " heals its replica first");
                }
            }
            write(pinned, found);
            return Optional.empty();
        } finally {
            others.disconnect();
        }
    }

    private static void write(PinnedSegment pinned, List<Replacement> found) throws IOException {
        Path file = pinned.file();
        Path kept = KeptFiles.keep(pinned, found.get(0).damage());
        if (found.stream().allMatch(Replacement::isExact)) {
            for (Replacement exact : found) {
                SegmentRepair.overwrite(pinned, exact);
            }
        } else {
            SegmentRepair.rewrite(pinned, found);
        }
        for (Replacement one : found) {
            LOGGER.warn(
                    "damage is replaced from another replica: broker={} file={} offset={} endOffset={} from={} kept={}",
                    pinned.partition().broker().id(),
                    file,
                    one.damage().offset(),
                    one.damage().endOffset(),
                    one.brokerId(),
                    kept);
        }
    }
}
