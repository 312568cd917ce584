package io.gregor.node.internal.change;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.gregor.internal.change.LiveConfig.JournalEntry;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.kafka.common.utils.Utils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the changes of this node in {@code changes.jsonl}, one JSON object a line. An entry is updated by appending a
 * line with the same number. Owned by the reconfiguration thread; any thread may call {@link #entries}.
 */
final class ChangeJournal {
    private static final Logger LOGGER = LoggerFactory.getLogger("io.gregor.node.internal.ChangeJournal");
    private static final String FILE = "changes.jsonl";
    private static final int KEPT = 1000;
    /** A file with more lines than this is compacted when it is opened. */
    private static final int MAX_LINES = 3 * KEPT;

    private final Path file;
    private final TreeMap<Long, JournalLine> lines = new TreeMap<>();
    private volatile List<JournalEntry> entries = List.of();

    private ChangeJournal(Path file) {
        this.file = file;
    }

    /** Loads the journal. Logs and skips lines that it cannot parse. */
    static ChangeJournal open(Path home) {
        ChangeJournal journal = new ChangeJournal(home.resolve(FILE));
        try {
            journal.load();
        } catch (IOException fault) {
            LOGGER.warn("the journal of changes cannot be read, starting an empty one: file={}", journal.file, fault);
        }
        journal.publishSnapshot();
        return journal;
    }

    private void load() throws IOException {
        byte[] bytes;
        try {
            bytes = Files.readAllBytes(file);
        } catch (NoSuchFileException first) {
            return;
        }
        List<String> text = new String(bytes, StandardCharsets.UTF_8).lines().toList();
        boolean isBroken = bytes.length > 0 && bytes[bytes.length - 1] != '\n';
        for (String json : text) {
            try {
                JournalLine line = JournalLine.parse(json);
                lines.put(line.entry().number(), line);
            } catch (IllegalArgumentException | JsonProcessingException broken) {
                LOGGER.warn(
                        "skipping an invalid line in the journal of changes: file={} reason={}",
                        file,
                        broken.getMessage());
                isBroken = true;
            }
        }
        forgetOldest();
        if (isBroken || text.size() > MAX_LINES) {
            compact();
        }
    }

    /** Returns all changes, newest first. */
    List<JournalEntry> entries() {
        return entries;
    }

    /** The number of the next change. */
    long nextNumber() {
        return lines.isEmpty() ? 1 : lines.lastKey() + 1;
    }

    Optional<JournalLine> line(long number) {
        return Optional.ofNullable(lines.get(number));
    }

    /** Returns the last applied change of settings that is not an undo and was not undone. */
    Optional<JournalLine> lastApplied() {
        return lines.descendingMap().values().stream()
                .filter(line ->
                        line.entry().isOfSettings() && line.isApplied() && line.undoes() < 0 && undoneBy(line) < 0)
                .findFirst();
    }

    /** Returns the number of the applied change that undid this one, or -1. */
    long undoneBy(JournalLine line) {
        return lines.tailMap(line.entry().number(), false).values().stream()
                .filter(later ->
                        later.isApplied() && later.undoes() == line.entry().number())
                .map(later -> later.entry().number())
                .findFirst()
                .orElse(-1L);
    }

    /** Adds a change, or replaces the one with its number. Flushes the file before it returns. */
    void put(JournalLine line) {
        lines.put(line.entry().number(), line);
        forgetOldest();
        publishSnapshot();
        try {
            append(line.json() + "\n", StandardOpenOption.APPEND);
        } catch (IOException fault) {
            LOGGER.warn(
                    "a change cannot be written to the journal: file={} change={}",
                    file,
                    line.entry().number(),
                    fault);
        }
    }

    private void append(String text, StandardOpenOption how) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE, how)) {
            ByteBuffer bytes = ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8));
            while (bytes.hasRemaining()) {
                channel.write(bytes);
            }
            channel.force(true);
        }
    }

    private void compact() throws IOException {
        StringBuilder text = new StringBuilder();
        for (JournalLine line : lines.values()) {
            text.append(line.json()).append('\n');
        }
        Path next = file.resolveSibling(FILE + ".tmp");
        Files.writeString(next, text);
        Utils.flushFileIfExists(next);
        Utils.atomicMoveWithFallback(next, file);
    }

    private void forgetOldest() {
        while (lines.size() > KEPT) {
            lines.pollFirstEntry();
        }
    }

    private void publishSnapshot() {
        Map<Long, Long> undoneBy = new HashMap<>();
        lines.values().stream()
                .filter(JournalLine::isApplied)
                .forEach(
                        line -> undoneBy.putIfAbsent(line.undoes(), line.entry().number()));
        entries = lines.descendingMap().values().stream()
                .map(line -> line.shown(undoneBy.getOrDefault(line.entry().number(), -1L)))
                .toList();
    }
}
