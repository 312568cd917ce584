package io.gregor.balance;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.api.shell.StatusLine;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BalanceStatusTest {
    @ParameterizedTest
    @CsvSource({"900, false, NOTICE", "901, false, WARNING", "901, true, NOTICE"})
    void orderThatStallsNeedsAnOperatorUnlessItIsPaused(double stalled, boolean isPaused, StatusLine.Level level) {
        assertThat(BalanceStatus.ofOrder(isPaused, stalled, true, false).map(StatusLine::level))
                .contains(level);
    }

    @Test
    void alertHasTheSameLimit() {
        assertThat(Path.of("../../../config/alerts.yml"))
                .content()
                .contains("plugin_balance_paused == 1) > " + BalanceStatus.STUCK_SECONDS + "\n");
    }
}
