package io.gregor.contracts;

import io.gregor.api.cluster.ClusterMetadata;
import io.gregor.api.cluster.ClusterState;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.Base64;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;
import org.jspecify.annotations.Nullable;

/**
 * Which letters of a topic are settled, so that no replay needs to send them. One thread at a time uses it.
 *
 * <p>A single offset would not do: a letter that still fails must wait for a later replay, while those behind it are sent.
 * So each partition of the letters has the key {@code from}, below which all are settled, and above it a compressed
 * bitmap for each block of offsets. The keys begin with the ids of both topics, so a topic that is made again starts afresh.
 */
final class ReplayPosition {
    static final String STATE = "contract-replay";
    static final int BLOCK = 16_384;

    private final ClusterState state;
    private final String prefix;
    private final Map<String, String> saved;

    /** The blocks that were used since the last {@link #save}. */
    private final Map<String, BitSet> open = new HashMap<>();

    private final Set<String> changed = new HashSet<>();

    ReplayPosition(ClusterState state, String prefix) {
        this.state = state;
        this.prefix = prefix;
        this.saved = new HashMap<>(state.read(STATE).toCompletableFuture().join());
    }

    /** The start of the keys of a topic and its letters. */
    static String prefix(ClusterMetadata.Topic source, ClusterMetadata.Topic letters) {
        return source.id() + "/" + letters.id() + "/";
    }

    boolean isSettled(int partition, long offset) {
        return offset < from(partition) || block(partition, offset).get((int) (offset % BLOCK));
    }

    void settle(int partition, long offset) {
        block(partition, offset).set((int) (offset % BLOCK));
        changed.add(key(partition, offset));
    }

    /** The first offset from {@code start} on that is not settled. */
    long firstOpen(int partition, long start) {
        long offset = Math.max(start, from(partition));
        while (true) {
            int index = read(key(partition, offset)).nextClearBit((int) (offset % BLOCK));
            offset += index - offset % BLOCK;
            if (index < BLOCK) {
                return offset;
            }
        }
    }

    /** How many offsets below the start of the log were not settled when retention took them. */
    long expired(int partition, long start) {
        long count = 0;
        for (long offset = from(partition); offset < start; offset += BLOCK - offset % BLOCK) {
            int first = (int) (offset % BLOCK);
            int end = (int) Math.min(BLOCK, first + start - offset);
            count += end - first - read(key(partition, offset)).get(first, end).cardinality();
        }
        return count;
    }

    /** Stores what was settled, and lets go of the blocks in memory. */
    void save() {
        for (String key : changed) {
            put(key, encode(open.getOrDefault(key, new BitSet())));
        }
        changed.clear();
        open.clear();
    }

    /** Gives up the offsets below the start of the log, and removes the blocks that are no longer needed. */
    void advance(int partition, long start) {
        long from = firstOpen(partition, start);
        if (from > from(partition)) {
            put(prefix + partition + "/from", Long.toString(from));
        }
        String blocks = prefix + partition + "/";
        for (String key : List.copyOf(saved.keySet())) {
            String rest = key.startsWith(blocks) ? key.substring(blocks.length()) : "";
            if (rest.matches("\\d+") && Long.parseLong(rest) < from / BLOCK) {
                put(key, null);
            }
        }
    }

    /** Removes what is stored about topics that no longer exist. */
    void forgetDeleted(ClusterMetadata metadata) {
        List<String> others =
                saved.keySet().stream().filter(key -> !key.startsWith(prefix)).toList();
        if (!others.isEmpty()) {
            Set<String> ids = metadata.topicNames().stream()
                    .map(name -> DeadLetters.idOf(metadata, name))
                    .collect(Collectors.toSet());
            others.stream()
                    .filter(key -> !Stream.of(key.split("/", -1)).limit(2).allMatch(ids::contains))
                    .forEach(key -> put(key, null));
        }
    }

    private void put(String key, @Nullable String value) {
        state.put(STATE, key, value).toCompletableFuture().join();
        saved.compute(key, (same, before) -> value);
    }

    private long from(int partition) {
        return Long.parseLong(saved.getOrDefault(prefix + partition + "/from", "0"));
    }

    private String key(int partition, long offset) {
        return prefix + partition + "/" + offset / BLOCK;
    }

    private BitSet block(int partition, long offset) {
        return open.computeIfAbsent(key(partition, offset), this::read);
    }

    private BitSet read(String key) {
        String text = saved.get(key);
        if (text == null) {
            return new BitSet();
        }
        try (InputStream bytes = new InflaterInputStream(
                new ByteArrayInputStream(Base64.getDecoder().decode(text)))) {
            return BitSet.valueOf(bytes.readNBytes(BLOCK / Byte.SIZE));
        } catch (IOException | IllegalArgumentException damaged) {
            throw new IllegalArgumentException(
                    "key=" + key + " of topic=__gregor_state_" + STATE + " is damaged; without that topic, all letters"
                            + " are sent again",
                    damaged);
        }
    }

    private static String encode(BitSet block) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (OutputStream packed = new DeflaterOutputStream(bytes)) {
            packed.write(block.toByteArray());
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        return Base64.getEncoder().encodeToString(bytes.toByteArray());
    }
}
