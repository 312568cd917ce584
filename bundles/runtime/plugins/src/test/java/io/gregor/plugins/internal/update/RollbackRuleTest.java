package io.gregor.plugins.internal.update;

import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gregor.plugins.internal.jar.RefusedChangeException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.osgi.framework.Version;

class RollbackRuleTest {
    private static final Version WITHOUT_WAITING_LISTENERS = new Version(0, 3, 0);

    @Test
    void refusesAReleaseThatWouldNeverOpenAWaitingListener() {
        assertThatThrownBy(() -> RollbackRule.check(WITHOUT_WAITING_LISTENERS, List.of("SECURE")))
                .isInstanceOf(RefusedChangeException.class)
                .hasMessageContaining("listener=SECURE is waiting, and 0.3.0 would advertise it");
    }

    @Test
    void admitsThatReleaseWhileAllListenersAreOpen() {
        assertThatNoException().isThrownBy(() -> RollbackRule.check(WITHOUT_WAITING_LISTENERS, List.of()));
    }

    /** The release that runs may itself be why the listener waits. */
    @Test
    void admitsAReleaseThatKnowsWaitingListeners() {
        assertThatNoException().isThrownBy(() -> RollbackRule.check(new Version(0, 3, 1), List.of("SECURE")));
    }
}
