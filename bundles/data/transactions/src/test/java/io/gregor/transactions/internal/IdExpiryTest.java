package io.gregor.transactions.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.internal.change.ConfigChange;
import io.gregor.testing.FakeNodeConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class IdExpiryTest {
    private static final String KEY = "transactional.id.expiration.ms";

    private final List<Long> checks = new ArrayList<>();
    private final IdExpiry expiry = new IdExpiry(1000, checks::add);

    @Test
    void nothingExpiresByTheFilesTimeBeforeAStoredOneHasArrived() {
        expiry.check();
        set("9000");
        expiry.known(FakeNodeConfig.of());
        expiry.check();

        assertThat(checks).containsExactly(9000L);
    }

    @Test
    void aChangeIsAppliedOnceWithoutTheRegularCheck() {
        expiry.known(FakeNodeConfig.of());
        expiry.checkIfDue(0);
        set("10");
        expiry.checkIfDue(0);
        expiry.checkIfDue(0);

        assertThat(checks).containsExactly(10L);
    }

    @Test
    void aShortExpirationIsCheckedInItsOwnTime() {
        expiry.known(FakeNodeConfig.of());
        for (int call = 0; call < 5; call++) {
            expiry.checkIfDue(500);
        }

        assertThat(checks).containsExactly(1000L, 1000L);
    }

    private void set(String value) {
        var change = new ConfigChange(FakeNodeConfig.of(), FakeNodeConfig.of(Map.of(KEY, value)), Set.of(KEY), false);
        expiry.prepare(change).commit().join();
    }
}
