package io.gregor.plugins.internal.update;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.internal.node.Role;
import java.util.TreeSet;
import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.api.Test;

class HoldTest {
    @Test
    void whatARequestNeedsIsHeldAfterIt() {
        assertThat(first(Role.BROKER, ApiKeys.PRODUCE)).isLessThan(first(Role.BROKER, ApiKeys.FETCH));
        assertThat(first(Role.BROKER, ApiKeys.PRODUCE)).isLessThan(first(Role.BROKER, ApiKeys.ADD_PARTITIONS_TO_TXN));
        assertThat(first(Role.BROKER, ApiKeys.SHARE_ACKNOWLEDGE))
                .isLessThan(first(Role.BROKER, ApiKeys.WRITE_SHARE_GROUP_STATE));
        assertThat(first(Role.BROKER, ApiKeys.WRITE_TXN_MARKERS)).isLessThan(first(Role.BROKER, ApiKeys.FETCH));
        assertThat(first(Role.BROKER, ApiKeys.CREATE_TOPICS)).isLessThan(first(Role.CONTROLLER, ApiKeys.ENVELOPE));
        assertThat(first(Role.CONTROLLER, ApiKeys.ENVELOPE)).isLessThan(first(Role.CONTROLLER, ApiKeys.FETCH));
    }

    @Test
    void theLastStepOfARoleHoldsEverything() {
        assertThat(ApiKeys.values()).allMatch(api -> Hold.BROKER.keys.test(api.id) && Hold.QUORUM.keys.test(api.id));
    }

    @Test
    void raftIsHeldButNotAwaited() {
        assertThat(Hold.QUORUM.awaited().test(ApiKeys.FETCH.id)).isFalse();
        assertThat(Hold.BROKER.awaited().test(ApiKeys.FETCH.id)).isTrue();
    }

    private static Hold first(Role role, ApiKeys api) {
        return new TreeSet<>(Hold.ALL)
                .stream()
                        .filter(step -> step.role == role && step.keys.test(api.id))
                        .findFirst()
                        .orElseThrow();
    }
}
