package io.gregor.shell.internal.status;

import static io.gregor.internal.status.Condition.Level.CRITICAL;
import static io.gregor.internal.status.Condition.Level.WARNING;

import io.gregor.internal.security.CertificateRow;
import io.gregor.internal.status.Condition;
import io.gregor.shell.internal.output.DurationText;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BinaryOperator;

/** Judges the certificates of a node's listeners. Immutable. */
final class CertificateRules {
    /** The limit of the alert GregorCertificateExpires. */
    static final long SOON_DAYS = 14;

    private CertificateRules() {}

    /** Judges each store by the certificate that expires first, as its metric does. */
    static List<Condition> of(List<CertificateRow> rows, long nowMs) {
        Map<List<String>, CertificateRow> first = new LinkedHashMap<>();
        rows.forEach(row -> first.merge(
                List.of(row.listener(), row.store()),
                row,
                BinaryOperator.minBy(Comparator.comparingLong(CertificateRow::notAfterMs))));
        return first.values().stream()
                .flatMap(row -> judge(row, row.notAfterMs() - nowMs).stream())
                .distinct()
                .toList();
    }

    private static Optional<Condition> judge(CertificateRow row, long leftMs) {
        String which = "a certificate in the " + row.store() + " of listener=" + row.listener();
        if (leftMs < 0) {
            // A trust store may keep an old authority that nobody uses.
            return condition(row.store().startsWith("key") ? CRITICAL : WARNING, row, which + " has expired; renew it");
        }
        if (leftMs < TimeUnit.DAYS.toMillis(SOON_DAYS)) {
            return condition(WARNING, row, which + " expires in " + DurationText.text(leftMs) + "; renew it");
        }
        return row.problem().isEmpty()
                ? Optional.empty()
                : condition(WARNING, row, "listener=" + row.listener() + " cannot use its changed certificates");
    }

    private static Optional<Condition> condition(Condition.Level level, CertificateRow row, String text) {
        return Optional.of(Condition.of(level, "certificate", row.listener(), text, "certificate:list"));
    }
}
