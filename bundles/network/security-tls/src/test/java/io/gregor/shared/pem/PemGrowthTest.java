package io.gregor.shared.pem;

import static io.gregor.testing.Growth.RUN;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.gregor.testing.Growth;
import java.security.UnrecoverableKeyException;
import org.apache.kafka.common.config.types.Password;
import org.junit.jupiter.api.Test;

class PemGrowthTest {
    private static final String BEGIN = "-----BEGIN PRIVATE KEY-----\n";
    private static final String END = "AAAA\n-----END PRIVATE KEY-----\n";

    @Test
    void theTextOfAKey() {
        Growth.in(BEGIN + RUN + END, RUN + BEGIN + END, "-BEGIN" + RUN, BEGIN + "DEK-Info: " + RUN + END)
                .repeating(" \n", "\r\n", "\f", "\\n", "#-", "# ", "a:", "a:\n", "-BEGIN ", "AES-128-CBC,", BEGIN + END)
                .refusing(PemException.class, UnrecoverableKeyException.class)
                .check(text -> PemKey.rewrite(text, new Password("word")));
    }

    @Test
    void theDerOfKeysAndCertificates() {
        Growth values = Growth.in(RUN, "0\u0080" + RUN)
                .repeatingOnly("0\u0080", "$\u0080", "0\0", "\2\1\1")
                .refusing(PemException.class);

        values.check(der -> PemKey.rewrite(PemBlock.write("PRIVATE KEY", der.getBytes(ISO_8859_1)), null));
        values.check(der -> PemCertificates.chain(PemBlock.write("CERTIFICATE", der.getBytes(ISO_8859_1))));
    }
}
