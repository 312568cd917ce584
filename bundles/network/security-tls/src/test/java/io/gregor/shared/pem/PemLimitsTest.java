package io.gregor.shared.pem;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.config.types.Password;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PemLimitsTest {
    private static final Password PASSWORD = new Password("word");

    @TempDir
    Path folder;

    @Test
    void refusesALargeFileWhateverIsInIt() throws IOException {
        Path file = Files.write(folder.resolve("large.pem"), new byte[PemBlock.MAX_BYTES + 1]);

        assertThatThrownBy(() -> PemSettings.strict(
                        Map.of("ssl.truststore.type", "PEM", "ssl.truststore.location", file.toString())))
                .isInstanceOf(ConfigException.class)
                .hasMessage("ssl.truststore.location=" + file
                        + " cannot be read as a trust store of ssl.truststore.type=PEM:"
                        + " it is larger than limitBytes=4194304; keep only the blocks that are needed");
    }

    @Test
    void takesAnInlineValueUpToTheLimit() throws Exception {
        String authority = PemFuzzTest.text("authority");
        String largest = authority + "\n".repeat(PemBlock.MAX_BYTES - authority.length());

        assertThat(PemCertificates.trusted(largest)).isEqualTo(PemCertificates.trusted(authority));
        assertThatThrownBy(() -> PemCertificates.trusted(largest + "\n")).hasMessageContaining("limitBytes=4194304");
    }

    @ParameterizedTest
    @ValueSource(longs = {5_000_001, Integer.MAX_VALUE, (1L << 32) + 1})
    void refusesTooManyIterationsInEachScheme(long count) {
        Der inputs = Der.sequence(
                octets(8), new Der(Der.INTEGER, BigInteger.valueOf(count).toByteArray()));
        Der pbes1 = Der.sequence(oid("2a864886f70d010c0103"), inputs);
        Der pbes2 = Der.sequence(
                oid("2a864886f70d01050d"),
                Der.sequence(
                        Der.sequence(oid("2a864886f70d01050c"), inputs),
                        Der.sequence(oid("60864801650304012a"), octets(16))));

        for (Der scheme : List.of(pbes1, pbes2)) {
            String key = PemBlock.write(
                    "ENCRYPTED PRIVATE KEY", Der.sequence(scheme, octets(32)).encoded());

            assertThatThrownBy(() -> PemKey.rewrite(key, PASSWORD))
                    .hasMessageStartingWith("the private key is encrypted with more than limitIterations=5000000; ");
        }
    }

    @Test
    void refusesDeepNesting() {
        Der nested = octets(1);
        for (int i = 0; i < Der.MAX_DEPTH; i++) {
            nested = Der.sequence(nested);
        }
        byte[] deep = Der.sequence(nested).encoded();

        assertThat(nested.isNestedTooDeeply()).isFalse();
        assertThatThrownBy(() -> PemKey.rewrite(PemBlock.write("PRIVATE KEY", deep), PASSWORD))
                .hasMessageStartingWith("block 1 (PRIVATE KEY) is nested deeper than limitLevels=32; ");
        assertThatThrownBy(() -> PemCertificates.trusted(PemBlock.write("CERTIFICATE", deep)))
                .hasMessageStartingWith("block 1 (CERTIFICATE) is nested deeper than limitLevels=32; ");
    }

    @Test
    void boundsAChainButNotATrustStore() throws Exception {
        byte[] certificate = PemBlock.all(PemFuzzTest.text("authority")).get(0).content();
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < 33; i++) {
            certificate[certificate.length - 1]++;
            text.append(PemBlock.write("CERTIFICATE", certificate));
        }

        assertThat(PemBlock.all(PemCertificates.trusted(text.toString()))).hasSize(33);
        assertThatThrownBy(() -> PemCertificates.chain(text.toString()))
                .hasMessageStartingWith("it has 33 certificates, and a chain has at most 32; ");
    }

    private static Der octets(int count) {
        return new Der(Der.OCTET_STRING, new byte[count]);
    }

    private static Der oid(String hex) {
        return new Der(Der.OID, HexFormat.of().parseHex(hex));
    }
}
