package io.gregor.cluster.internal.rollout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gregor.internal.change.LiveConfig;
import io.gregor.internal.rollout.Candidate;
import io.gregor.testing.FakeLiveConfig;
import io.gregor.testing.FakeNodeConfig;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SettingRolloutsTest {
    private static final String KEY = "num.io.threads";

    private final FakeLiveConfig live = new FakeLiveConfig(FakeNodeConfig.of(Map.of()));
    private final SettingRollouts kind = new SettingRollouts(live);

    @ParameterizedTest
    @ValueSource(strings = {"min.insync.replicas", "log.retention.ms", "log.cleanup.policy", "ssl.key.password"})
    void refusesWhatCannotBeTriedOrTakenBack(String key) {
        assertThatThrownBy(() -> kind.read(Map.of(key, "4711")))
                .hasMessageContaining("config:set --cluster")
                .hasMessageNotContaining("4711");
    }

    @Test
    void valuesOfPluginsAreHidden() {
        FakeLiveConfig withPlugin = new FakeLiveConfig(FakeNodeConfig.of(Map.of("my.api.key", "4711")));
        withPlugin.stored(LiveConfig.Scope.NODE, "my.pin", "4712");
        SettingRollouts rollouts = new SettingRollouts(withPlugin);
        var change = rollouts.read(Map.of("my.api.key", "4713", "my.pin", "4714", KEY, "12"));

        assertThat(change.title()).contains("my.api.key=[hidden]", KEY + "=12").doesNotContain("471");
        assertThat(rollouts.prepare(change, SimulatedCluster.terms(Set.of(), false, false))
                        .effect())
                .contains("my.pin=[hidden]", KEY + " 8 -> 12")
                .doesNotContain("471");
    }

    @Test
    void valueOfTheNodeStays() {
        live.stored(LiveConfig.Scope.NODE, KEY, "9");

        assertThat(prepare().isNeeded()).isFalse();
        assertThat(prepare().effect()).contains("keeps its own num.io.threads=9");
    }

    @Test
    void changeBySomebodyElseEndsTheTrial() {
        Candidate candidate = prepare();
        candidate.begin();
        live.stored(LiveConfig.Scope.CLUSTER, KEY, "9");

        assertThat(candidate.fault()).contains("changed meanwhile");
        candidate.close();
        assertThat(live.triedDefaults()).isEmpty();
        assertThat(live.proposals()).allMatch(LiveConfig.Proposal::isDryRun);
    }

    private Candidate prepare() {
        return kind.prepare(kind.read(Map.of(KEY, "12")), SimulatedCluster.terms(Set.of(), false, false));
    }
}
