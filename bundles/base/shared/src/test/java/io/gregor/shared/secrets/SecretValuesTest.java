package io.gregor.shared.secrets;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.Map;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.config.types.Password;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SecretValuesTest {
    private static final String KEY = "ssl.keystore.password";
    private static final String JAAS = "listener.name.external.plain.sasl.jaas.config";

    @Test
    void aSecretIsHiddenWhereverItOccurs() {
        assertThat(of(KEY, "s3cret+$1").hiddenIn("not s3cret+$1, xs3cret+$1y")).isEqualTo("not [hidden], x[hidden]y");
    }

    @Test
    void aTypedPasswordIsOneWhateverItsKey() {
        SecretValues secrets = SecretValues.of(Map.of("pin", new Password("s3cret-one")), key -> false);

        assertThat(secrets.hiddenIn("pin=s3cret-one")).isEqualTo("pin=[hidden]");
    }

    @Test
    void aShortSecretIsHiddenAsAWord() {
        assertThat(of(KEY, "kafka").hiddenIn("kafka: kafkaesque 'kafka'")).isEqualTo("[hidden]: kafkaesque '[hidden]'");
    }

    @Test
    void aVeryShortSecretIsNotHidden() {
        assertThat(of(KEY, "a").hiddenIn("a fault")).isEqualTo("a fault");
    }

    @Test
    void aConfigProviderReferenceIsShown() {
        assertThat(of(KEY, "${file:/etc/keys:store}").hiddenIn("nothing in ${file:/etc/keys:store}"))
                .isEqualTo("nothing in ${file:/etc/keys:store}");
        assertThat(of(KEY, "${file:/etc/keys:store}rest").hiddenIn("${file:/etc/keys:store}rest"))
                .isEqualTo("[hidden]");
    }

    @Test
    void whatConfigProvidersFoundIsHidden() {
        SecretValues secrets =
                SecretValues.of(Map.of("log.dirs", "/found/elsewhere", "num.io.threads", "8"), key -> true);

        assertThat(secrets.hiddenIn("/found/elsewhere 8")).isEqualTo("[hidden] 8");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "M required username=\"admin\" password=\"marker-1234\";",
                "M required username=admin password=marker-1234;",
                "M required username=\"admin\" user_bob=\"marker-1234\"",
                "M required username=\"admin\" password=\"marker-1234 user_bob=bob-secret;",
                "M required username=\"admin\" clientSecret = \"marker-1234\" ;"
            })
    void passwordsOfJaasAreHiddenAndTheRestIsShown(String jaas) {
        String hidden = of(JAAS, jaas).hiddenIn("required by admin with marker-1234");

        assertThat(hidden).isEqualTo("required by admin with [hidden]");
    }

    @Test
    void anEscapedQuoteInJaasIsHiddenInBothSpellings() {
        SecretValues secrets = of(JAAS, "M required password=\"mark\\\"er\";");

        assertThat(secrets.hiddenIn("mark\\\"er or mark\"er")).isEqualTo("[hidden] or [hidden]");
    }

    @Test
    void theLinesOfAKeyAreHiddenAndItsBordersShown() {
        SecretValues secrets =
                of("ssl.keystore.key", "-----BEGIN PRIVATE KEY-----\nMIGHAgEAMBMGByqG\n-----END PRIVATE KEY-----\n");

        assertThat(secrets.hiddenIn("-----BEGIN PRIVATE KEY----- MIGHAgEAMBMGByqG"))
                .isEqualTo("-----BEGIN PRIVATE KEY----- [hidden]");
    }

    @Test
    void aFaultWithASecretIsRedactedWithItsCausesAndTraces() {
        Exception fault = new IllegalStateException("outer", new IllegalArgumentException("no marker-1234"));
        StringWriter text = new StringWriter();

        of(KEY, "marker-1234").hiddenIn(fault).printStackTrace(new PrintWriter(text));

        assertThat(text.toString())
                .contains(
                        "java.lang.IllegalStateException: outer",
                        "Caused by: java.lang.IllegalArgumentException: no [hidden]",
                        "at " + SecretValuesTest.class.getName())
                .doesNotContain("marker-1234");
    }

    @Test
    void aFaultWithoutASecretStaysItself() {
        Exception fault = new IllegalStateException("outer");

        assertThat(of(KEY, "marker-1234").hiddenIn(fault)).isSameAs(fault);
    }

    @Test
    void secretsOfTwoConfigurationsAreHidden() {
        SecretValues both = of(KEY, "marker-1234").and(of(KEY, "marker-5678"));

        assertThat(both.hiddenIn("marker-1234 marker-5678")).isEqualTo("[hidden] [hidden]");
        assertThat(SecretValues.NONE.and(SecretValues.NONE).hiddenIn("text")).isEqualTo("text");
    }

    @Test
    void aPluginsValueIsHiddenUnlessItIsPublicAlready() {
        SecretValues secrets = SecretValues.of(
                Map.of(
                        "shop.api.key", "marker-1234",
                        "shop.enabled", "true",
                        "shop.host", "broker.example",
                        "listeners", "A://broker.example:9092"),
                key -> false);

        assertThat(secrets.hiddenIn("marker-1234 true broker.example")).isEqualTo("[hidden] true broker.example");
    }

    @Test
    void whatAPluginThrowsIsRedacted() {
        SecretValues secrets = of("shop.api.key", "marker-1234");

        assertThatThrownBy(() -> secrets.run(() -> {
                    throw new ConfigException("shop.api.key", "marker-1234");
                }))
                .isInstanceOf(ConfigException.class)
                .hasMessage("Invalid value [hidden] for configuration shop.api.key");
        assertThatThrownBy(() -> secrets.run(() -> Integer.parseInt("marker-1234")))
                .hasToString("java.lang.NumberFormatException: For input string: \"[hidden]\"");
    }

    @Test
    void overlappingSecretsLeaveNoRest() {
        SecretValues secrets =
                of(KEY, "marker-1234").and(of(KEY, "1234-and-more")).and(of(KEY, "xmarker-123y"));

        assertThat(secrets.hiddenIn("a marker-1234-and-more, xmarker-1234.")).isEqualTo("a [hidden], x[hidden].");
    }

    @Test
    void aUserIsNoPublicOptionByHisName() {
        assertThat(of(JAAS, "M required user_telescope=\"marker-1234\";").hiddenIn("marker-1234"))
                .isEqualTo("[hidden]");
    }

    @Test
    void eachWordOfAProvidedValueIsHidden() {
        SecretValues secrets = SecretValues.of(Map.of(JAAS, "marker-1234 required;"), key -> true);

        assertThat(secrets.hiddenIn("a module is required: marker-1234")).isEqualTo("a module is required: [hidden]");
    }

    /** With a recursive or quadratic reader, none of these would end. */
    @ParameterizedTest
    @ValueSource(strings = {"m", "\\\"", "\\\\", "m m", "m=", "${m:", "\n m"})
    void aLongOptionIsHidden(String piece) {
        String option = "(" + piece.repeat(300_000) + ")";

        SecretValues secrets = of(JAAS, "M required user_long=\"" + option + "\" user_bob=marker-1234;");

        assertThat(secrets.hiddenIn("<" + option + "> marker-1234")).isEqualTo("<[hidden]> [hidden]");
    }

    @ParameterizedTest
    @ValueSource(strings = {"m", " ", "=", "\"", ";", "m ", "claim"})
    void anOptionAfterALongMalformedStartIsHidden(String piece) {
        SecretValues secrets = of(JAAS, piece.repeat(500_000) + "; password=marker-1234;");

        assertThat(secrets.hiddenIn("marker-1234")).isEqualTo("[hidden]");
    }

    @Test
    void thePasswordsOfManyUsersAreHiddenInALongText() {
        StringBuilder jaas = new StringBuilder("M required");
        StringBuilder text = new StringBuilder();
        for (int user = 0; user < 50_000; user++) {
            jaas.append(" user_" + user + "=\"marker-" + user + "\"");
            text.append("marker-" + user + " ");
        }

        assertThat(of(JAAS, jaas + ";").hiddenIn(text.toString())).isEqualTo("[hidden] ".repeat(50_000));
    }

    private static SecretValues of(String key, String value) {
        return SecretValues.of(Map.of(key, value), any -> false);
    }
}
