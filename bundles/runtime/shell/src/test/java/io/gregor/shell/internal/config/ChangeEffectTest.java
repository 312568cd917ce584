package io.gregor.shell.internal.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.internal.change.LiveConfig.Scope;
import io.gregor.testing.FakeNodeConfig;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ChangeEffectTest {
    private static final String STORE = "listener.name.ssl.ssl.keystore.location";
    private static final Map<String, String> STORED =
            Map.of("num.io.threads", "12", STORE, "/a.p12", "shop.password", "x");

    @Test
    void aValueThatIsStoredAndAppliedIsNoChange() {
        assertThat(effect(false, "num.io.threads=12").isNone(Map.of())).isTrue();
        assertThat(effect(false, "num.io.threads=13").isNone(Map.of())).isFalse();
        assertThat(effect(false, "num.io.threads=12").isNone(Map.of("num.io.threads", "failed")))
                .isFalse();
    }

    @Test
    void theSameKeyStoreIsReadAgain() {
        ChangeEffect effect = effect(false, STORE + "=/a.p12");

        assertThat(effect.isNone(Map.of())).isFalse();
        assertThat(effect.verdict(FakeNodeConfig.of(STORED), Map.of())).isEqualTo("applied");
    }

    @Test
    void aDryRunDoesNotConfirmAGuessedSecret() {
        assertThat(effect(true, "shop.password=x").isNone(Map.of())).isFalse();
    }

    @Test
    void storingTheDefaultIsCalledUnchanged() {
        assertThat(effect(false, "num.network.threads=3")
                        .verdict(FakeNodeConfig.of(Map.of("num.network.threads", "3")), Map.of()))
                .isEqualTo("is stored, and the values in effect are unchanged");
        assertThat(effect(false, "num.io.threads").verdict(FakeNodeConfig.of(Map.of()), Map.of()))
                .isEqualTo("applied");
    }

    @Test
    void aKeyWithoutAnOwnerIsNotCalledApplied() {
        Map<String, String> idle = Map.of("zork", "no owner", "other", "no owner");

        assertThat(effect(false, "zork=1").verdict(FakeNodeConfig.of(STORED), idle))
                .isEqualTo("is stored, but has no effect on this node: key=zork (no owner)");
        assertThat(effect(false, "listener.name.ssl.port=1").verdict(FakeNodeConfig.of(STORED), Map.of()))
                .startsWith("is stored, but has no effect");
        assertThat(effect(false, "zork=1", "num.io.threads=13").verdict(FakeNodeConfig.of(STORED), idle))
                .startsWith("applied in part");
    }

    @Test
    void aListenersOwnKeyIsPassedToItsAuthenticator() {
        var after = FakeNodeConfig.of(Map.of("listener.name.lab.gregor.authenticator", "by-address"));

        assertThat(effect(false, "listener.name.lab.realm=b").verdict(after, Map.of()))
                .isEqualTo(
                        "applied; key=listener.name.lab.realm is passed to authenticator by-address, for new connections");
        assertThat(effect(false, "listener.name.other.realm=b").verdict(after, Map.of()))
                .startsWith("is stored, but has no effect");
    }

    private static ChangeEffect effect(boolean isDryRun, String... assignments) {
        return new ChangeEffect(
                Settings.proposal(Scope.NODE, isDryRun, assignments), Settings.stored(STORED, Map.of()));
    }
}
