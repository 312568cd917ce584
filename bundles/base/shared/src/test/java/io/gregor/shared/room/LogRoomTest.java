package io.gregor.shared.room;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class LogRoomTest {
    private static final long GIB = 1L << 30;

    @Test
    void leavesATenthOfTheMappings() {
        LogRoom room = LogRoom.beside(29_480, 1, 65_530, 8 * GIB);

        assertThat(room.logs()).isEqualTo(8);
        assertThat(room.shortage()).contains("vm.max_map_count is 65530");
    }

    @Test
    void dependsOnTheHeap() {
        LogRoom room = LogRoom.beside(42_182, 1_000, 1_000_000, GIB);

        assertThat(room.logs()).isEqualTo(8);
        assertThat(room.shortage()).contains("1024 MiB", "-Xmx");
    }

    @Test
    void isZeroIfMoreLogsExistThanWouldBeCreated() {
        assertThat(LogRoom.beside(50_000, 1, 65_530, GIB).logs()).isZero();
    }
}
