package io.gregor.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TallyTest {
    private enum Column {
        HITS
    }

    private long nowMs;
    private final Tally<Column> tally = new Tally<>(Column.class, () -> nowMs);

    @Test
    void inventedClientIdsShareARowUntilIdleOnesMakeRoom() {
        IntStream.range(0, 2 * Tally.MAX_ROWS)
                .forEach(i -> tally.of("t", "User:a", "id-" + i).add(Column.HITS, 1));
        assertThat(tally.rows()).hasSize(Tally.MAX_ROWS + 1);
        assertThat(tally.rows().stream()
                        .mapToLong(row -> row.count(Column.HITS))
                        .sum())
                .isEqualTo(2 * Tally.MAX_ROWS);

        pass(1_000);
        tally.of("t", "User:a", "id-0").add(Column.HITS, 1);
        pass(61_000);
        tally.of("t", "User:a", "new").add(Column.HITS, 1);

        assertThat(tally.rows()).extracting(row -> row.who().clientId()).containsExactlyInAnyOrder("id-0", "new");
    }

    @Test
    void rateFollowsTheClientAndFadesWhenItStops() {
        tally.of("t", "User:a", "app").add(Column.HITS, 200);
        pass(2_000);
        assertThat(tally.rows().get(0).perSecond(Column.HITS)).isEqualTo(100L);

        pass(60_000);
        assertThat(tally.rows().get(0).perSecond(Column.HITS)).isEqualTo(0L);
    }

    private void pass(long ms) {
        nowMs += ms;
        tally.tick();
    }
}
