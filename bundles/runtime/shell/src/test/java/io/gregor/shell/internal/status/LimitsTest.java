package io.gregor.shell.internal.status;

import static io.gregor.internal.status.Condition.Level.CRITICAL;
import static io.gregor.internal.status.Condition.Level.WARNING;
import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.internal.security.CertificateRow;
import io.gregor.internal.status.Condition;
import io.gregor.internal.storage.DirectoryRow;
import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The limits from which a disk and a certificate are reported. */
class LimitsTest {
    private static final long GIB = 1L << 30;

    @ParameterizedTest
    @CsvSource({
        "online, 101, 800, 0",
        "online, 100, 800, 1",
        "online, 50, 1, 0",
        "cordoned, 0, 0, 1",
        "failed, 0, 800, 0"
    })
    void diskIsNearlyFullAtNineTenthsUnlessItsLogsCouldDouble(String state, long freeGib, long logsGib, int lines) {
        DirectoryRow row = new DirectoryRow("/data", Optional.empty(), state, 1, logsGib * GIB, 0);

        assertThat(DiskRules.nearlyFull(List.of(row), path -> new File(path) {
                    @Override
                    public long getTotalSpace() {
                        return 1000 * GIB;
                    }

                    @Override
                    public long getUsableSpace() {
                        return freeGib * GIB;
                    }
                }))
                .hasSize(lines);
    }

    @Test
    void storeIsJudgedByItsFirstCertificateToExpire() {
        long endMs = TimeUnit.DAYS.toMillis(CertificateRules.SOON_DAYS);
        List<CertificateRow> chain = LongStream.of(endMs + 5, endMs)
                .mapToObj(ms -> new CertificateRow("TLS", "key store", "", "", "", "", 0, ms, "", 0, ""))
                .toList();

        assertThat(CertificateRules.of(chain, 0)).isEmpty();
        assertThat(CertificateRules.of(chain, 1)).map(Condition::level).containsExactly(WARNING);
        assertThat(CertificateRules.of(chain, endMs + 1)).map(Condition::level).containsExactly(CRITICAL);
    }

    @Test
    void alertsHaveTheSameLimits() {
        assertThat(Path.of("../../../config/alerts.yml"))
                .content()
                .contains("gregor_certificates_expires_in_ms < " + CertificateRules.SOON_DAYS + " * 86400000");
    }
}
