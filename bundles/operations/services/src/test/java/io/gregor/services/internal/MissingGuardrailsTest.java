package io.gregor.services.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.services.internal.MissingGuardrails.Peer;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class MissingGuardrailsTest {
    private final MissingGuardrails missing = new MissingGuardrails(30_000);

    @ParameterizedTest
    @EnumSource(names = {"RUNS_IT", "SILENT"})
    void holdsClientsUntilTheLimitAndThenAlertsUntilThePluginComes(Peer other) {
        List<Peer> peers = List.of(Peer.LACKS_IT, other);
        missing.update(peers, 1_000);
        missing.update(peers, 30_999);
        assertThat(missing.released()).isNotDone();
        assertThat(missing.alert()).isEmpty();

        assertThat(missing.update(peers, 31_000)).isTrue();
        assertThat(missing.released()).isDone();
        assertThat(missing.alert()).isPresent();

        missing.end();
        assertThat(missing.alert()).isEmpty();
    }

    @Test
    void rulesOfAPluginThatIsDisabledEverywhereHoldNobody() {
        assertThat(missing.update(List.of(Peer.LACKS_IT, Peer.LACKS_IT), 0)).isFalse();

        assertThat(missing.released()).isDone();
        assertThat(missing.alert()).isEmpty();
    }

    @Test
    void deadBrokerHoldsNobodyButIsAskedWhenItComesBack() {
        assertThat(missing.update(List.of(Peer.FENCED), 0)).isTrue();
        assertThat(missing.released()).isDone();

        missing.update(List.of(Peer.SILENT), 60_000);
        assertThat(missing.alert()).isEmpty();
        missing.update(List.of(Peer.RUNS_IT), 65_000);
        assertThat(missing.alert()).isPresent();
    }
}
