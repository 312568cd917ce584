package io.gregor.shared.security;

import java.util.Optional;
import java.util.regex.Pattern;
import javax.security.auth.x500.X500Principal;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/**
 * Recognizes principals that probably match no client. They are reported and never rewritten, because a principal
 * builder may produce any name. Immutable. Any thread may call it.
 */
public final class PrincipalSpelling {
    private static final String USER = KafkaPrincipal.USER_TYPE + ":";
    private static final Pattern SECOND_PRINCIPAL = Pattern.compile("[,;\\s]" + USER);
    private static final Pattern STRAY = Pattern.compile("^[\"']|[,;]\\z|\\p{Cf}");
    private static final Pattern SLASHED_SUBJECT = Pattern.compile("(?s)(subject=.*|/\\w+)=.*");
    private static final Pattern BLANK_AT_SEPARATOR = Pattern.compile("[,=] | [,=]");

    /** OpenSSL names attributes that the JDK writes as numbers, and escapes the letters beyond ASCII. */
    private static final Pattern OF_OPENSSL =
            Pattern.compile("(?i)(^|,)(emailAddress|serialNumber)=|\\\\[c-f]\\p{XDigit}");

    /** The JDK takes quadratic time to parse a subject. */
    private static final int LONGEST_SUBJECT = 4096;

    private PrincipalSpelling() {}

    /** What is wrong with a principal such as {@code User:CN=a, O=b}, and what to write; empty if nothing is. */
    public static Optional<String> problem(String principal) {
        if (!principal.startsWith(USER)) {
            return Optional.empty();
        }
        String name = principal.substring(USER.length());
        String shown = "principal=\"" + principal.replaceAll("\\p{Cntrl}", "?") + "\"";
        if (SECOND_PRINCIPAL.matcher(name).find()) {
            return Optional.of(
                    shown
                            + " is read as one name; give each principal its own ACL, and separate super.users with semicolons");
        }
        if (STRAY.matcher(name).find()) {
            return Optional.of(
                    shown + " has a quote, a separator or an invisible character, which counts as part of the name");
        }
        return Optional.of(name)
                .filter(subject -> subject.length() <= LONGEST_SUBJECT)
                .flatMap(PrincipalSpelling::rightSpelling)
                .map(right -> shown + " matches no certificate; write " + right);
    }

    /** Ignores the letter case, which mapping rules may change. */
    private static Optional<String> rightSpelling(String name) {
        try {
            return Optional.of(new X500Principal(name).getName())
                    .filter(right -> !right.equalsIgnoreCase(name))
                    .filter(_ -> BLANK_AT_SEPARATOR.matcher(name).find()
                            || OF_OPENSSL.matcher(name).find())
                    .map(right -> USER + right.replaceAll("\\p{Cntrl}", "?"));
        } catch (IllegalArgumentException noDistinguishedName) {
            return Optional.of("the subject as openssl x509 -noout -subject -nameopt RFC2253 prints it after subject=")
                    .filter(_ -> SLASHED_SUBJECT.matcher(name).matches());
        }
    }
}
