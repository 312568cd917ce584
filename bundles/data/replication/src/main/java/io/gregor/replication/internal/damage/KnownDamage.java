package io.gregor.replication.internal.damage;

import io.gregor.replication.internal.partition.Partition;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.apache.kafka.storage.internals.log.UnifiedLog;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The damaged segments of this broker. Their base offsets are also in a file in the partition's folder, so that the
 * next process or bundle looks at them again. The file is a hint: damage is only ever concluded from the segment. Owned
 * by the healer thread; any thread may call {@link #all}.
 */
final class KnownDamage {
    private static final Logger LOGGER = LoggerFactory.getLogger(KnownDamage.class);
    private static final String FILE = "damaged-segments";

    private final Map<Key, DamagedSegment> segments = new ConcurrentHashMap<>();

    private record Key(Partition partition, long baseOffset) {
        static Key of(PinnedSegment pinned) {
            return new Key(pinned.partition(), pinned.baseOffset());
        }
    }

    /** The base offsets that a predecessor has noted. */
    static List<Long> noted(Partition partition) {
        UnifiedLog log = partition.log();
        if (log == null || !new File(log.dir(), FILE).exists()) {
            return List.of();
        }
        try {
            return Files.readAllLines(log.dir().toPath().resolve(FILE), StandardCharsets.ISO_8859_1).stream()
                    .filter(line -> line.matches("\\d{1,18}"))
                    .map(Long::valueOf)
                    .toList();
        } catch (IOException e) {
            LOGGER.warn("cannot read which segments were damaged: directory={} reason={}", log.dir(), e.toString());
            return List.of();
        }
    }

    Collection<DamagedSegment> all() {
        return segments.values();
    }

    Optional<DamagedSegment> find(PinnedSegment pinned) {
        return Optional.ofNullable(segments.get(Key.of(pinned)));
    }

    Stream<DamagedSegment> of(Partition partition) {
        return all().stream()
                .filter(one -> one.pinned().partition() == partition)
                .sorted(Comparator.comparingLong(one -> one.pinned().baseOffset()));
    }

    void put(DamagedSegment damaged) {
        segments.put(Key.of(damaged.pinned()), damaged);
    }

    void remove(PinnedSegment pinned) {
        segments.remove(Key.of(pinned));
    }

    /** Brings the file of this segment's partition up to date. */
    void note(PinnedSegment current) {
        List<String> lines = of(current.partition())
                .map(one -> Long.toString(one.pinned().baseOffset()))
                .toList();
        Path file = current.log().dir().toPath().resolve(FILE);
        try {
            current.whileCurrent(() -> {
                if (lines.isEmpty()) {
                    Files.deleteIfExists(file);
                } else {
                    Files.write(file, lines);
                }
            });
        } catch (IOException e) {
            LOGGER.warn("cannot note which segments are damaged: file={} reason={}", file, e.toString());
        }
    }
}
