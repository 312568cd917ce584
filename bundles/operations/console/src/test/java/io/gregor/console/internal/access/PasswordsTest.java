package io.gregor.console.internal.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.internal.node.NodeConfig;
import io.gregor.testing.FakeNodeConfig;
import java.security.NoSuchAlgorithmException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.security.authenticator.CredentialCache;
import org.apache.kafka.common.security.scram.ScramCredential;
import org.apache.kafka.common.security.scram.internals.ScramFormatter;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The console takes a password only where a listener would take it alone. */
class PasswordsTest {
    private static final String OWN = "listener.name.client.";

    private final Map<String, String> settings = new HashMap<>(Map.of(
            "listeners",
            "CLIENT://a:1,CONTROLLER://a:2",
            "listener.security.protocol.map",
            "CLIENT:SASL_SSL,CONTROLLER:PLAINTEXT",
            "sasl.enabled.mechanisms",
            "PLAIN,SCRAM-SHA-256",
            OWN + "plain.sasl.jaas.config",
            "org.apache.kafka.common.security.plain.PlainLoginModule required user_bob=\"word\";"));
    private final CredentialCache credentials = new CredentialCache();
    private final CredentialCache.Cache<ScramCredential> sha256 =
            credentials.createCache("SCRAM-SHA-256", ScramCredential.class);
    private final ScramUsers scram = new ScramUsers(() -> Optional.of(credentials), this::config);
    private final PlainUsers plain = new PlainUsers(this::config);

    @BeforeEach
    void addBob() throws NoSuchAlgorithmException {
        sha256.put("bob", new ScramFormatter(ScramMechanism.SCRAM_SHA_256).generateCredential("word", 4096));
    }

    @ParameterizedTest
    @ValueSource(strings = {OWN + "ssl.client.auth=requested", "ssl.client.auth=required"})
    void takesWhatTheListenerTakes(String setting) {
        set(setting);

        assertThat(scram.check("bob", "word")).isPresent();
        assertThat(plain.check("bob", "word")).isPresent();
        assertThat(scram.check("bob", "other")).isEmpty();
        assertThat(plain.check("bob", "other")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                OWN + "sasl.enabled.mechanisms=SCRAM-SHA-512",
                OWN + "ssl.client.auth=required",
                OWN + "gregor.authenticator=other",
                OWN + "gregor.channel.layer=other",
                "listener.security.protocol.map=CLIENT:SSL,CONTROLLER:PLAINTEXT"
            })
    void refusesWhatNoListenerTakesAloneAndEndsItsSessions(String setting) {
        User byScram = scram.check("bob", "word").orElseThrow();
        User byPlain = plain.check("bob", "word").orElseThrow();

        set(setting);

        assertThat(scram.check("bob", "word")).isEmpty();
        assertThat(plain.check("bob", "word")).isEmpty();
        assertThat(byScram.isCurrent().getAsBoolean()).isFalse();
        assertThat(byPlain.isCurrent().getAsBoolean()).isFalse();
    }

    @Test
    void aCallbackHandlerReplacesThePasswordsOfItsMechanismOnly() {
        set(OWN + "scram-sha-256.sasl.server.callback.handler.class=java.lang.Object");

        assertThat(scram.check("bob", "word")).isEmpty();
        assertThat(plain.check("bob", "word")).isPresent();
    }

    @Test
    void aCredentialThatIsStoredAgainBringsNoSessionBack() {
        User bob = scram.check("bob", "word").orElseThrow();
        ScramCredential old = sha256.remove("bob");

        sha256.put("bob", new ScramCredential(old.salt(), old.storedKey(), old.serverKey(), old.iterations()));

        assertThat(bob.isCurrent().getAsBoolean()).isFalse();
        assertThat(scram.check("bob", "word")).isPresent();
    }

    private void set(String setting) {
        String[] parts = setting.split("=", 2);
        settings.put(parts[0], parts[1]);
    }

    private NodeConfig config() {
        return FakeNodeConfig.of(settings);
    }
}
