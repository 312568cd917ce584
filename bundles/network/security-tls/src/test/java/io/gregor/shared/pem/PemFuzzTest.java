package io.gregor.shared.pem;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.testing.Fuzzer;
import java.io.IOException;
import java.io.InputStream;
import java.security.UnrecoverableKeyException;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.config.types.Password;
import org.junit.jupiter.api.Test;

/** Lives beside the test keys. The tests of {@code shared} cannot use the fuzzer, whose module depends on it. */
class PemFuzzTest {
    private static final Password PASSWORD = new Password("s3cr3t-ö");

    @Test
    void aKeyTextIsRefusedOrRewrittenInAStableForm() throws Exception {
        Fuzzer.ofText(text("ec-sec1"), text("ec-sec1-des3"), text("ec-sec1").replace("\n", "\\n"))
                .words("BEGIN", "END", "DEK-Info:", "\\n")
                .refusing(PemException.class, UnrecoverableKeyException.class)
                .check(input -> PemKey.rewrite(new String(input, UTF_8), PASSWORD), PemFuzzTest::assertStable);
    }

    /** Each round of a key derivation leaves garbage, which the budget allows for. */
    @Test
    void theDerOfAKeyIsRefusedOrRewrittenInAStableForm() throws Exception {
        Fuzzer.of(der("PRIVATE KEY", "ec-sec1", "rsa-pkcs1", "first", "ec-pbes2-sha1"))
                .refusing(PemException.class, UnrecoverableKeyException.class)
                .allocating(8 << 20, 256)
                .check(
                        input -> PemKey.rewrite(PemBlock.write("PRIVATE KEY", input), PASSWORD),
                        PemFuzzTest::assertStable);
    }

    @Test
    void aChainIsRefusedOrRewrittenInAStableForm() throws Exception {
        String authority = text("authority");

        Fuzzer.of(der("CERTIFICATE", "first"))
                .refusing(PemException.class)
                .allocating(2 << 20, 256)
                .check(
                        input -> PemCertificates.chain(authority + PemBlock.write("CERTIFICATE", input)),
                        (input, chain) ->
                                assertThat(PemCertificates.trusted(chain)).isEqualTo(chain));
    }

    @Test
    void anyContentSurvivesDerAndPem() {
        Fuzzer.of(List.of(new byte[1], new byte[127], new byte[255]))
                .check(
                        input -> PemBlock.all(PemBlock.write("A", new Der(Der.OCTET_STRING, input).encoded())),
                        (input, blocks) -> assertThat(
                                        Der.parse(blocks.get(0).content()).content())
                                .isEqualTo(input));
    }

    private static void assertStable(byte[] input, String key) throws Exception {
        assertThat(PemKey.rewrite(key, null)).isEqualTo(key);
    }

    private static List<byte[]> der(String label, String... names) throws Exception {
        List<byte[]> contents = new ArrayList<>();
        for (String name : names) {
            contents.add(PemBlock.all(text(name)).stream()
                    .filter(block -> block.label().endsWith(label))
                    .findFirst()
                    .orElseThrow()
                    .content());
        }
        return contents;
    }

    static String text(String name) throws IOException {
        try (InputStream in =
                PemFuzzTest.class.getResourceAsStream("/io/gregor/security/tls/internal/" + name + ".pem")) {
            return new String(in.readAllBytes(), UTF_8);
        }
    }
}
