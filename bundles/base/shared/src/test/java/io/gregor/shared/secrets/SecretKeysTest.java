package io.gregor.shared.secrets;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SecretKeysTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "ssl.keystore.password",
                "ssl.keystore.key",
                "ssl.keystore.certificate.chain",
                "delegation.token.secret.key",
                "listener.name.external.ssl.key.password",
                "listener.name.external.plain.sasl.jaas.config",
                "listener.name.external.oauthbearer.sasl.oauthbearer.client.credentials.client.secret",
                "gregor.cluster.secret"
            })
    void passwordsAreSecret(String key) {
        assertThat(SecretKeys.isSecret(key)).isTrue();
        assertThat(SecretKeys.isPassword(key)).isTrue();
        assertThat(SecretKeys.mayBeQuoted(key)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "vault.access.token",
                "other.password",
                "audit.file",
                "rsm.config.storage.azure.account.key",
                "config.providers.vault.param.role",
                "ssl.keystore.pasword",
                "listener.name.external.ssl.keystore.pasword",
                "listener.name.external.vault.ssl.provider",
                "SSL.KEYSTORE.LOCATION"
            })
    void aKeyWithoutADefinitionIsSecretWhateverItsName(String key) {
        assertThat(SecretKeys.shown(key, "value")).isEqualTo("[hidden]");
        assertThat(SecretKeys.isPassword(key)).isFalse();
        assertThat(SecretKeys.mayBeQuoted(key)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"super.users", "config.providers.file.class", "retention.ms"})
    void messagesMayQuoteWhatTheNodeReadsWithoutADefinition(String key) {
        assertThat(SecretKeys.isSecret(key)).isTrue();
        assertThat(SecretKeys.mayBeQuoted(key)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ssl.keystore.location",
                "listener.name.external.oauthbearer.sasl.oauthbearer.token.endpoint.url",
                "delegation.token.expiry.time.ms",
                "gregor.plugin.truststore.type",
                "listener.name.external.gregor.authenticator",
                "listener.name.external.max.connections",
                "listener.name.external.plain.connections.max.reauth.ms",
                "leader.replication.throttled.rate",
                "num.io.threads"
            })
    void whatIsDefinedAsNoPasswordIsShown(String key) {
        assertThat(SecretKeys.isSecret(key)).isFalse();
    }
}
