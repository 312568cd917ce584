package io.gregor.node.internal.change;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.internal.change.EntryContext;
import io.gregor.internal.change.LiveConfig.JournalEntry;
import io.gregor.internal.change.LiveConfig.Scope;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The journal stays small, on disk and in memory, and keeps what an undo needs. */
class JournalBoundsTest {
    private static final Map<String, String> SMALL = Map.of("broker.rack", "1");

    @TempDir
    Path home;

    @Test
    void aLongFileOfRefusalsOpensWithTheChangeBeforeThem() throws IOException {
        write(30_000, number -> line(number, number == 1 ? "applied" : "refused: no", SMALL));

        ChangeJournal journal = ChangeJournal.open(home);

        assertThat(journal.lastApplied()).contains(line(1, "applied", SMALL));
        assertThat(journal.nextNumber()).isEqualTo(30_001);
        assertThat(Files.readAllLines(file())).hasSize(1001);
        assertThat(ChangeJournal.open(home).entries()).isEqualTo(journal.entries());
    }

    @Test
    void clientsChangesOfTopicsPushOutNoOtherChange() throws IOException {
        write(
                2_000,
                number -> number == 1
                        ? line(1, "applied", SMALL)
                        : new JournalLine(
                                new JournalEntry(
                                        number,
                                        0,
                                        "tool",
                                        "admin",
                                        Scope.CLUSTER,
                                        Map.of(),
                                        Map.of("topic/a", "id"),
                                        "applied",
                                        false),
                                -1));

        assertThat(ChangeJournal.open(home).entries())
                .hasSize(501)
                .endsWith(line(1, "applied", SMALL).entry());
    }

    @Test
    void anEntryKeepsItsFirstOffsetItsNotesAndItsSealedValues() {
        ChangeJournal journal = ChangeJournal.open(home);
        journal.reached(7);
        journal.put(line(1, "applied", Map.of("acme.key", "x")));
        journal.annotate(1, Map.of("summary", "did it"));
        journal.reached(9);
        journal.put(line(1, "applied, drained", Map.of("acme.key", "x")));

        ChangeJournal reopened = ChangeJournal.open(home);
        assertThat(reopened.entries().get(0).context())
                .isEqualTo(EntryContext.NONE.at(7).with(Map.of("summary", "did it")));
        assertThat(reopened.withValues(reopened.line(1).orElseThrow()).after()).containsEntry("acme.key", "x");
    }

    @Test
    void aRunningNodeShortensTheFile() throws IOException {
        write(JournalFile.MAX_LINES, number -> line(number, "refused: no", SMALL));
        ChangeJournal journal = ChangeJournal.open(home);
        assertThat(Files.readAllLines(file())).hasSize(JournalFile.MAX_LINES);

        journal.put(line(journal.nextNumber(), "applied", SMALL));
        journal.put(line(journal.nextNumber(), "applied", SMALL));

        assertThat(Files.readAllLines(file())).hasSize(1002);
        assertThat(ChangeJournal.open(home).entries()).isEqualTo(journal.entries());
    }

    @Test
    void aFileThatCannotBeShortenedKeepsEveryChange() throws IOException {
        write(JournalFile.MAX_LINES, number -> line(number, "refused: no", SMALL));
        ChangeJournal journal = ChangeJournal.open(home);
        Files.createDirectory(home.resolve("changes.jsonl.tmp"));

        journal.put(line(journal.nextNumber(), "applied", SMALL));

        assertThat(ChangeJournal.open(home).entries()).isEqualTo(journal.entries());
    }

    @Test
    void aHugeRefusalIsAbridgedAndAnAppliedChangeIsNot() throws IOException {
        Map<String, String> huge = new TreeMap<>();
        LongStream.range(0, 50).forEach(key -> huge.put("listener.name.l" + key + ".ssl.provider", "x".repeat(30_000)));
        ChangeJournal journal = ChangeJournal.open(home);

        journal.put(line(1, "refused: " + huge, huge));
        assertThat(Files.size(file())).isLessThan(10_000);
        journal.put(line(2, "applied", huge));

        assertThat(ChangeJournal.open(home).entries())
                .satisfiesExactly(
                        applied -> assertThat(applied.after()).isEqualTo(huge),
                        refused -> assertThat(refused.after()).containsEntry("(more keys)", "40"));
    }

    @Test
    void largeChangesAreKeptByTheirSize() throws IOException {
        write(40, number -> line(number, "applied", Map.of("broker.rack", "x".repeat(1_000_000))));

        ChangeJournal journal = ChangeJournal.open(home);

        assertThat(journal.entries()).extracting(JournalEntry::number).containsExactly(40L, 39L, 38L, 37L, 36L, 35L);
        assertThat(Files.size(file())).isLessThan(7_000_000);
    }

    @Test
    void aLineThatIsTooLongToReadCostsNoOther() throws IOException {
        String tooLong = "x".repeat(JournalFile.MAX_LINE_BYTES);
        write(3, number -> line(number, number == 2 ? "refused: " + tooLong : "applied", SMALL));

        assertThat(ChangeJournal.open(home).entries())
                .extracting(JournalEntry::number)
                .containsExactly(3L, 1L);
    }

    private Path file() {
        return home.resolve("changes.jsonl");
    }

    private void write(int count, LongFunction<JournalLine> lines) throws IOException {
        try (var out = Files.newBufferedWriter(file(), StandardOpenOption.CREATE_NEW)) {
            for (long number = 1; number <= count; number++) {
                out.write(lines.apply(number).json() + "\n");
            }
        }
    }

    private static JournalLine line(long number, String result, Map<String, String> after) {
        return new JournalLine(
                new JournalEntry(number, number, "alice", "admin", Scope.NODE, Map.of(), after, result, true), -1);
    }
}
