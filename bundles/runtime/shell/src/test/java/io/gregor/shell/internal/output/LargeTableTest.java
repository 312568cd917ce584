package io.gregor.shell.internal.output;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A table is about as large as its content, and one that clients can grow stays within its bound. */
class LargeTableTest {
    private static final int ROWS = 10_000;
    private static final long MAX_BYTES = 50_000;

    @Test
    void oneLongCellIsPrintedWholeAndWidensNoOtherLine() {
        String wide = "g".repeat(30_000);
        Table table = new Table("GROUP", "STATE");
        table.add("short", "Empty");
        table.add(wide, "Empty");

        assertThat(table.text().lines()).containsExactly("GROUP  STATE", "short  Empty", wide + "  Empty");
    }

    @Test
    void keepsTheFirstRowsAndSaysHowManyAreLeftOut() {
        Table table = groups();

        List<String> kept = table.texts("GROUP");

        assertThat(kept)
                .hasSizeBetween(50, 200)
                .isEqualTo(
                        IntStream.range(0, kept.size()).mapToObj(i -> "g" + i).toList());
        assertThat(table.notes())
                .singleElement()
                .asString()
                .startsWith("rows are left out: rows=" + (ROWS - kept.size()));
        assertThat(table.text()).endsWith(table.notes().get(0));
    }

    @Test
    void aFilterFindsARowBeyondTheBound() {
        Table table = groups("group=g9999");

        assertThat(table.texts("LAG")).containsExactly("9999");
        assertThat(table.notes()).isEmpty();
    }

    @Test
    void theTopRowsAreThoseOfTheWholeTable() {
        for (String column : List.of("lag", "onlyInJson")) {
            Table table = groups();

            table.sort(column, true);
            table.cut(2);

            assertThat(table.texts("GROUP")).containsExactly("g9999", "g9998");
            assertThat(table.notes()).isEmpty();
        }
    }

    @Test
    void longCellsCountAndNoRowFollowsAGap() {
        Table table = new Table("GROUP")
                .filledBy(
                        List.of(),
                        rows -> IntStream.range(0, 100).forEach(i -> rows.add(i < 50 ? "g".repeat(2000) + i : "short")),
                        MAX_BYTES);

        assertThat(table.texts("GROUP")).hasSize(3).doesNotContain("short");
    }

    private static Table groups(String... filters) {
        return new Table("GROUP", "LAG")
                .filledBy(
                        List.of(filters),
                        table -> IntStream.range(0, ROWS)
                                .forEach(i -> table.add("g" + i, i).with("onlyInJson", i)),
                        MAX_BYTES);
    }
}
