package io.gregor.security.tls.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.ConfigException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Stores as OpenSSL 3.0 writes them and as operators paste them. */
class OpensslStoresTest {
    private static final String PASSWORD = "s3cr3t-ö";
    private static final List<String> JOINTS =
            List.of("\n", "\r\n", "\r", " ", "", "\\n", "\\r\\n", " \\\n\t", "\n\n  ");

    @TempDir
    Path folder;

    private final Map<String, Object> settings = new HashMap<>();

    @ParameterizedTest
    @ValueSource(
            strings = {"rsa-pkcs1", "rsa-pkcs1-aes256", "ec-sec1", "ec-sec1-des3", "ec-pbes2-des3", "ec-pbes2-sha1"})
    void readsEachFormOfAKeyHoweverItsLinesAreJoined(String key) {
        settings.put("ssl.key.password", Pem.password(PASSWORD));
        for (String joint : JOINTS) {
            inline(Pem.text(key).replace("\n", joint), Pem.text(key.split("-")[0] + "-certificate"));

            assertThat(subjects(StoreKind.KEY)).containsExactly("CN=localhost");
        }
    }

    @Test
    void readsAllCertificatesHoweverTheirLinesAreJoined() {
        String trusted =
                "subject=CN = a\n" + Pem.text("authority") + "Bag Attributes: none\n" + Pem.text("other-authority");
        for (String joint : JOINTS) {
            inline(Pem.text("first"), Pem.text("first").replace("\n", joint));
            settings.put("ssl.truststore.certificates", Pem.password(trusted.replace("\n", joint)));

            assertThat(subjects(StoreKind.KEY)).hasSize(2);
            assertThat(subjects(StoreKind.TRUST)).hasSize(2);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void readsAFileWithAByteOrderMark(String charset) throws IOException {
        Path file = Files.write(folder.resolve("a.pem"), ("\ufeff" + Pem.text("first")).getBytes(charset));
        settings.put("ssl.keystore.location", file.toString());

        assertThat(subjects(StoreKind.KEY)).hasSize(2);
    }

    @Test
    void ordersAChainAndDropsRepeatedCertificates() {
        inline(Pem.text("first"), Pem.text("authority") + Pem.text("first"));

        assertThat(subjects(StoreKind.KEY)).containsExactly("CN=localhost", "CN=authority");
    }

    @Test
    void doesNotTrustACertificateThatIsCommentedOut() {
        inline(Pem.text("first"), Pem.text("first"));
        settings.put(
                "ssl.truststore.certificates",
                Pem.password(Pem.text("other-authority").replaceAll("(?m)^", "# ") + Pem.text("authority")));

        assertThat(subjects(StoreKind.TRUST)).containsExactly("CN=authority");
    }

    @ParameterizedTest
    @ValueSource(strings = {"rsa-pkcs1-aes256", "ec-pbes2-des3", "encrypted"})
    void namesAMissingOrWrongPassword(String key) {
        inline(Pem.text(key), Pem.text("ec-certificate"));
        assertRefused("is encrypted; set ssl.key.password");

        settings.put("ssl.key.password", Pem.password("another"));
        assertRefused("ssl.key.password does not open the private key in ssl.keystore.key");
    }

    @Test
    void namesWhatIsWrongWithAKey() {
        String key = Pem.text("rsa-pkcs1");
        settings.put("ssl.key.password", Pem.password(PASSWORD));
        Map.of(
                        key.substring(0, 300),
                        "block 1 (RSA PRIVATE KEY) has no END line",
                        key.substring(300),
                        "has no BEGIN line",
                        key.replace("MII", "M?I"),
                        "is not valid Base64",
                        key.substring(0, 100) + key.substring(165),
                        "is damaged",
                        "",
                        "it is empty",
                        key + key,
                        "it has 2 private keys",
                        "/etc/key.pem",
                        "it has no -----BEGIN line",
                        Pem.text("ec-scrypt"),
                        "openssl pkcs8 -topk8",
                        Pem.text("ed25519"),
                        "openssl pkcs12 -export")
                .forEach((text, cause) -> {
                    inline(text, Pem.text("rsa-certificate"));
                    assertRefused("ssl.keystore.key cannot be read", cause);
                });
    }

    @Test
    void namesACertificateOutsideTheChain() {
        inline(Pem.text("first"), Pem.text("first") + Pem.text("rsa-certificate"));

        assertRefused("ssl.keystore.certificate.chain", "are not in one chain");
    }

    @Test
    void namesTheTypeOfAPemFile() throws IOException {
        settings.put(
                "ssl.keystore.location",
                Pem.file(folder.resolve("a.pem"), "first").toString());
        settings.put("ssl.keystore.type", "JKS");

        assertRefused("set ssl.keystore.type=PEM");
    }

    @Test
    void refusesATrustStoreWithoutTrustedEntriesOnlyIfClientsNeedIt() throws Exception {
        Path store = Path.of(Pem.class.getResource("nokeys.p12").toURI());
        inline(Pem.text("first"), Pem.text("first"));
        settings.put("ssl.truststore.type", "PKCS12");
        settings.put("ssl.truststore.location", store.toString());
        assertThat(subjects(StoreKind.TRUST)).isEmpty();

        settings.put("ssl.client.auth", "required");
        assertRefused(store + " has no trusted certificate", "set ssl.truststore.password");

        settings.put("ssl.truststore.password", Pem.password("changeit"));
        assertRefused(store + " has no trusted certificate", "openssl pkcs12 -nokeys");
    }

    private void inline(String key, String chain) {
        settings.put("ssl.keystore.key", Pem.password(key));
        settings.put("ssl.keystore.certificate.chain", Pem.password(chain));
    }

    private List<String> subjects(StoreKind kind) {
        return new StoreReader(Pem.listener(settings))
                .read(0).of(kind).stream().map(StoredCertificate::subject).toList();
    }

    private void assertRefused(String... parts) {
        assertThatThrownBy(() -> subjects(StoreKind.KEY))
                .isInstanceOf(ConfigException.class)
                .hasMessageContainingAll(parts)
                .hasMessageNotContainingAny(PASSWORD, "MII", "\n");
    }
}
