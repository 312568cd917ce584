package io.gregor.node.internal.change;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.gregor.internal.change.EntryContext;
import io.gregor.internal.change.LiveConfig.JournalEntry;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the changes of this node in {@code changes.jsonl}, one JSON object a line. An entry is updated by appending a
 * line with the same number. Refusals and clients' changes of topics have bounds of their own, so that a tool that repeats
 * itself pushes out no change of an operator. No line has a secret in clear; those of earlier releases are written
 * again without them. Owned by the reconfiguration thread; any thread may call {@link #entries} and {@link #reached}.
 */
final class ChangeJournal {
    private static final Logger LOGGER = LoggerFactory.getLogger("io.gregor.node.internal.ChangeJournal");
    private static final String FILE = "changes.jsonl";
    private static final int KEPT = 1000;
    private static final long KEPT_CHARS_OF_CHANGES = 6L << 20;
    private static final long KEPT_CHARS_OF_REFUSALS = 4L << 20;
    private static final int KEPT_OF_TOPIC_CLIENTS = 500;
    private static final long KEPT_CHARS_OF_TOPIC_CLIENTS = 2L << 20;

    private final JournalFile file;
    private final JournalSeal seal;
    private final TreeMap<Long, JournalLine> lines = new TreeMap<>();
    private volatile List<JournalEntry> entries = List.of();
    private volatile long offset = -1;
    private boolean isToBeRewritten;
    private long charsSinceForgetting;

    private ChangeJournal(Path home) {
        this.file = new JournalFile(home.resolve(FILE));
        this.seal = new JournalSeal(home);
    }

    /** Loads the journal. Logs and skips lines that it cannot parse. */
    static ChangeJournal open(Path home) {
        ChangeJournal journal = new ChangeJournal(home);
        try {
            journal.load();
        } catch (IOException fault) {
            LOGGER.warn(
                    "the journal of changes cannot be read, starting an empty one: file={}",
                    journal.file.path(),
                    fault);
        }
        journal.publishSnapshot();
        return journal;
    }

    private void load() throws IOException {
        boolean isWhole;
        try {
            isWhole = file.read(this::load);
        } catch (NoSuchFileException first) {
            return;
        }
        forgetOldest();
        if (!isWhole || isToBeRewritten || file.isLong()) {
            file.replace(lines.values());
        }
    }

    private void load(String json) {
        try {
            JournalLine read = JournalLine.parse(json);
            JournalLine line = seal.close(read);
            if (!line.equals(read)) {
                isToBeRewritten = true;
                line = read.hasAbridgedResult() ? line.withoutReason() : line;
            }
            line = line.abridged();
            lines.put(line.entry().number(), line);
            charsSinceForgetting += line.chars();
            if (lines.size() > JournalFile.MAX_LINES || charsSinceForgetting > KEPT_CHARS_OF_REFUSALS) {
                forgetOldest();
            }
        } catch (IllegalArgumentException | JsonProcessingException broken) {
            LOGGER.warn(
                    "skipping an invalid line in the journal of changes: file={} line={}",
                    file.path(),
                    file.lines() + 1);
            isToBeRewritten = true;
        }
    }

    /** Returns all changes, newest first. */
    List<JournalEntry> entries() {
        return entries;
    }

    /** Notes how far the node has read the metadata log, for the entries that follow. */
    void reached(long metadataOffset) {
        offset = metadataOffset;
    }

    /** The number of the next change. */
    long nextNumber() {
        return lines.isEmpty() ? 1 : lines.lastKey() + 1;
    }

    Optional<JournalLine> line(long number) {
        return Optional.ofNullable(lines.get(number));
    }

    /** Returns the entry of a line with the values of plugins' keys, as far as the journal has them. */
    JournalEntry withValues(JournalLine line) {
        return seal.open(line);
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

    /** Adds a change, or replaces the one with its number. Flushes the file, and returns the line without secrets. */
    JournalLine put(JournalLine whole) {
        EntryContext context = line(whole.entry().number())
                .map(earlier -> earlier.entry().context())
                .orElseGet(() -> whole.entry().context().at(offset));
        return keep(seal.close(whole).abridged().with(context));
    }

    /** Adds to the notes of a change, if the journal still has it. */
    void annotate(long number, Map<String, String> notes) {
        line(number).ifPresent(line -> keep(line.with(line.entry().context().plus(notes))));
    }

    private JournalLine keep(JournalLine line) {
        lines.put(line.entry().number(), line);
        forgetOldest();
        publishSnapshot();
        write(line);
        return line;
    }

    private void write(JournalLine line) {
        try {
            file.append(line);
        } catch (IOException fault) {
            LOGGER.warn(
                    "a change cannot be written to the journal: file={} change={}",
                    file.path(),
                    line.entry().number(),
                    fault);
            return;
        }
        if (file.isLong()) {
            try {
                file.replace(lines.values());
            } catch (IOException fault) {
                LOGGER.warn("the journal of changes cannot be shortened: file={}", file.path(), fault);
            }
        }
    }

    private void forgetOldest() {
        forgetOldest(JournalLine::isRefusal, KEPT, KEPT_CHARS_OF_REFUSALS);
        forgetOldest(line -> line.entry().isOfTopicClient(), KEPT_OF_TOPIC_CLIENTS, KEPT_CHARS_OF_TOPIC_CLIENTS);
        forgetOldest(line -> !line.isRefusal() && !line.entry().isOfTopicClient(), KEPT, KEPT_CHARS_OF_CHANGES);
        charsSinceForgetting = 0;
    }

    /** The newest of a kind always stays, and with it the next number. An undo is newer than what it has undone. */
    private void forgetOldest(Predicate<JournalLine> isOfKind, int maxCount, long maxChars) {
        int count = 0;
        long chars = 0;
        for (Iterator<JournalLine> each = lines.descendingMap().values().iterator(); each.hasNext(); ) {
            JournalLine line = each.next();
            if (isOfKind.test(line)) {
                count++;
                chars += line.chars();
                if (count > maxCount || (count > 1 && chars > maxChars)) {
                    each.remove();
                }
            }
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
