package io.gregor.security.sasl.internal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gregor.api.security.SaslMechanism;
import io.gregor.api.security.SaslStep;
import io.gregor.internal.plugin.ServingState;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import javax.security.sasl.SaslException;
import org.apache.kafka.common.security.authenticator.SaslInternalConfigs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PluginSaslServerTest {
    private static final byte[] MESSAGE = "a-secret".getBytes(UTF_8);

    private final MechanismServices services = new MechanismServices();
    private final List<String> claimed = new ArrayList<>();

    private record Mechanism(String name, SaslStep.Next first) implements SaslMechanism {
        @Override
        public SaslStep login(byte[] message, Client client) throws Exception {
            return first.check(message);
        }
    }

    @Test
    void replacedVersionFinishesItsLoginsAndGetsNoNewOnes() throws SaslException {
        services.services(List.of(inTwoSteps("new", 2), inTwoSteps("old", 1)));
        services.servingStates(Map.of(2L, ServingState.STAGED));
        PluginSaslServer halfDone = begun();

        services.servingStates(Map.of(1L, ServingState.REPLACED));
        PluginSaslServer later = begun();

        assertThat(services.logins(1)).isEqualTo(1);
        assertThat(userOf(halfDone)).isEqualTo("old");
        assertThat(userOf(later)).isEqualTo("new");
        assertThat(services.logins(1) + services.logins(2)).isZero();
    }

    @Test
    void versionOnTrialServesOnlyWithAllConnections() throws SaslException {
        services.services(List.of(inTwoSteps("new", 2), inTwoSteps("old", 1)));

        services.servingStates(Map.of(2L, ServingState.trial(10)));
        assertThat(userOf(begun())).isEqualTo("old");
        services.servingStates(Map.of(2L, ServingState.trial(100)));
        assertThat(userOf(begun())).isEqualTo("new");
    }

    @Test
    void removedPluginFinishesItsLoginsAndLaterClientsAreNotRefusedForGood() throws SaslException {
        services.services(List.of(inTwoSteps("old", 1)));
        PluginSaslServer halfDone = begun();

        services.servingStates(Map.of(1L, ServingState.REMOVED));

        assertThatThrownBy(this::begun).isInstanceOf(UncheckedIOException.class);
        assertThat(userOf(halfDone)).isEqualTo("old");
    }

    @Test
    void clientThatLeavesReleasesThePluginOnce() throws SaslException {
        services.services(List.of(inTwoSteps("old", 1)));
        begun();
        PluginSaslServer left = begun();

        left.dispose();
        left.dispose();

        assertThat(services.logins(1)).isEqualTo(1);
    }

    @Test
    void refusalNamesTheClaimedUser() {
        offer(message -> SaslStep.refuse("mallory", "wrong"));

        assertThatThrownBy(this::begun).isInstanceOf(SaslException.class);
        assertThat(claimed).containsExactly("mallory");
    }

    @Test
    void exceptionOfThePluginDisconnectsWithoutItsMessage() {
        offer(message -> SaslStep.accept("user" + Integer.parseInt(new String(message, UTF_8))));

        assertThatThrownBy(this::begun)
                .isInstanceOf(UncheckedIOException.class)
                .hasMessageContaining("NumberFormatException")
                .hasMessageNotContaining("a-secret");
        assertThat(services.logins(1)).isZero();
    }

    @Test
    void pluginThatHangsIsGivenUpAndHoldsNoFurtherThread() {
        Semaphore never = new Semaphore(0);
        Mechanism hanging = new Mechanism("TOKEN", message -> {
            never.acquireUninterruptibly();
            return SaslStep.accept("late");
        });
        services.services(List.of(new MechanismService(hanging, 1, Duration.ofMillis(200))));

        assertThatThrownBy(this::begun).hasMessageContaining("did not return");
        assertThatThrownBy(this::begun).hasMessageContaining("an earlier call has not returned");
        assertThat(services.logins(1)).isZero();
        never.release();
    }

    @Test
    void endlessCredentialDoesNotOverflowTheSession() throws SaslException {
        offer(message -> SaslStep.accept("alice").until(Instant.MAX));

        long endMs = (Long)
                begun().getNegotiatedProperty(SaslInternalConfigs.CREDENTIAL_LIFETIME_MS_SASL_NEGOTIATED_PROPERTY_KEY);

        assertThat(endMs).isBetween(System.currentTimeMillis(), Long.MAX_VALUE / 1_000_000);
    }

    @ParameterizedTest
    @ValueSource(strings = {"PLAIN", "plain", "SCRAM-SHA-256", "SCRAM_SHA512", "OAUTHBEARER", "GSSAPI", "", "A B"})
    void pluginCannotTakeThisName(String name) {
        assertThatThrownBy(() -> new MechanismService(new Mechanism(name, message -> SaslStep.accept("admin")), 1))
                .hasMessageContaining("mechanism=" + name);
    }

    private void offer(SaslStep.Next first) {
        services.services(List.of(new MechanismService(new Mechanism("TOKEN", first), 1)));
    }

    private static MechanismService inTwoSteps(String user, long bundleId) {
        return new MechanismService(
                new Mechanism("TOKEN", first -> SaslStep.challenge(first, second -> SaslStep.accept(user))), bundleId);
    }

    private PluginSaslServer begun() throws SaslException {
        PluginSaslServer server = new PluginSaslServer(
                "TOKEN", services, new SaslMechanism.Client("EXT", FakeConnection.CLIENT), claimed::add);
        server.evaluateResponse(MESSAGE);
        return server;
    }

    private static String userOf(PluginSaslServer server) throws SaslException {
        server.evaluateResponse(MESSAGE);
        return server.getAuthorizationID();
    }
}
