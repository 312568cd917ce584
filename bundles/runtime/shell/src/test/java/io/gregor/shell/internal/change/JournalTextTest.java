package io.gregor.shell.internal.change;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.internal.change.EntryContext;
import io.gregor.internal.change.LiveConfig.JournalEntry;
import io.gregor.internal.change.LiveConfig.Scope;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class JournalTextTest {
    private final JournalText journal = new JournalText(List.of(
            entry(4, Map.of(), Map.of("a", "2"), "refused: a=2 must be 1"),
            entry(3, Map.of(), Map.of("a", "1"), "applied; takes back 2").with(EntryContext.NONE.withUndo(2, -1)),
            entry(2, Map.of("a", "1"), Map.of(), "applied; taken back by 3").with(EntryContext.NONE.withUndo(-1, 3)),
            entry(1, Map.of(), Map.of("a", "1"), "applied")));

    @Test
    void showsStoredValuesBeforeAndAfter() {
        assertThat(journal.values(1).text()).isEqualTo("KEY  BEFORE  AFTER\na    -       1");
        assertThat(journal.values(2).text()).isEqualTo("KEY  BEFORE  AFTER\na    1       -");
    }

    @Test
    void previewsAnUndo() {
        assertThat(journal.reversed(2).text()).isEqualTo("KEY  BEFORE  AFTER\na    -       1");
    }

    private static JournalEntry entry(
            long number, Map<String, String> before, Map<String, String> after, String result) {
        return new JournalEntry(number, 0, "jane", "shell", Scope.NODE, before, after, result, true);
    }
}
