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

    /** The JDK takes quadratic time to parse a subject. */
    private static final int LONGEST_SUBJECT = 4096;

    private static final String PRINT_SUBJECT =
            "as openssl x509 -noout -subject -nameopt RFC2253 prints it after subject=";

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
        return name.length() <= LONGEST_SUBJECT && isMisspelledSubject(name)
                ? Optional.of(shown + " matches no certificate; write the subject " + PRINT_SUBJECT)
                : Optional.empty();
    }

    /** Ignores the letter case, which mapping rules may change. */
    private static boolean isMisspelledSubject(String name) {
        try {
            return !new X500Principal(name).getName().equalsIgnoreCase(name)
                    && BLANK_AT_SEPARATOR.matcher(name).find();
        } catch (IllegalArgumentException noDistinguishedName) {
            return SLASHED_SUBJECT.matcher(name).matches();
        }
    }
}
