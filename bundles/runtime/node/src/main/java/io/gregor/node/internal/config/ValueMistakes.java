package io.gregor.node.internal.config;

import io.gregor.internal.node.Assignment;
import io.gregor.shared.secrets.SecretKeys;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.metadata.authorizer.StandardAuthorizer;

/**
 * Recognises values in the syntax of a shell, of YAML or of Windows, which a properties file takes literally. No claim
 * quotes a secret. Immutable.
 */
final class ValueMistakes {
    private static final Pattern QUOTED = Pattern.compile("^[\"'`“„‘]|,\\s*[\"'“„‘][^\"'“„‘]*[\"'”“’]\\s*(,|$)");
    private static final Pattern COMMENT = Pattern.compile("\\s(#|//|;\\s)|^#\\s");
    private static final Pattern VARIABLE =
            Pattern.compile("\\$\\{[A-Z_a-z][\\w.]*}|\\$\\(|(^|[/,@:])\\$[A-Z_a-z]|%[A-Z_]{3,}%|\\{\\{[^{]*}}");
    private static final Pattern TILDE = Pattern.compile("(^|,)\\s*~");
    private static final Pattern DRIVE = Pattern.compile("(^|,)\\s*[A-Za-z]:[/\\\\]");
    private static final Pattern LOOKALIKE = Pattern.compile("[\\p{Cf}\\p{Z}\\x{FF01}-\\x{FF5E}\\x{2212}&&[^ ]]");
    private static final Pattern EMPTY_ENTRY = Pattern.compile("^,|,\\s*(,|$)");
    private static final Pattern BRACKETS = Pattern.compile("^\\[.*]$");
    private static final Pattern BETWEEN_ENTRIES = Pattern.compile("[;|]|[^\\s,:]\\s+[^\\s,:]");
    private static final Pattern BETWEEN_PATHS = Pattern.compile("[;|]|:/|[^\\s,]\\s+\\.{0,2}/");
    private static final Pattern BETWEEN_USERS = Pattern.compile("[^;,\\s][,\\s]+User:");
    private static final Pattern TERMINATOR = Pattern.compile("[,;]$");
    private static final Pattern CONTINUATION = Pattern.compile("\n\\s*([\\w.-]+)\\s*=");

    /** The escapes of {@code Properties.store} and of quotes are taken as intended. */
    private static final Pattern STRAY_BACKSLASH = Pattern.compile("\\\\([^:=#! \"'u\n]| +$)");

    /** Keys of type STRING that hold a list. */
    private static final Set<String> MAPS =
            Set.of("listener.security.protocol.map", "max.connections.per.ip.overrides");

    private final String key;
    private final String value;
    private final String source;

    private ValueMistakes(Assignment typed) {
        key = typed.key();
        value = typed.value().trim();
        source = typed.source();
    }

    /** Returns the cause and what to write, if the value looks like a mistake. */
    static Optional<String> in(Assignment typed) {
        if (typed.value().contains("-----BEGIN") && !swallowsNextLine(typed)) {
            return Optional.empty(); // PEM is read however its lines are joined
        }
        ValueMistakes mistakes = new ValueMistakes(typed);
        return mistakes.backslashes().or(mistakes::syntax).or(mistakes::path).or(mistakes::separators);
    }

    /** Whether a backslash at the end of a line made the next setting a part of this value. */
    static boolean swallowsNextLine(Assignment typed) {
        return new ValueMistakes(typed).swallowsNextLine();
    }

    private boolean swallowsNextLine() {
        return CONTINUATION.matcher(source).results().anyMatch(next -> KnownKeys.isKnown(next.group(1)));
    }

    private Optional<String> backslashes() {
        if (swallowsNextLine()) {
            return Optional.of("ends with a backslash, which joins the next line to it: remove the backslash");
        }
        boolean mayHaveLines = key.endsWith(".jaas.config") || key.endsWith(".rules");
        String singles = source.replace("\\\\", "");
        return STRAY_BACKSLASH
                        .matcher(mayHaveLines ? singles.replaceAll("\\\\[nrt]", "") : singles)
                        .find()
                ? Optional.of("has a single backslash, which a properties file reads as an escape: write \\\\ for a"
                        + " backslash, / in a path, and nothing after a backslash that continues the line")
                : Optional.empty();
    }

    private Optional<String> syntax() {
        return when(QUOTED, "has quotes, which are part of the value: write it without them")
                .or(() -> when(COMMENT, "has a comment, which is part of the value: put it on a line of its own"))
                .or(() -> key.endsWith(".rules")
                        ? Optional.empty()
                        : when(
                                VARIABLE,
                                "has a variable that nothing expands: write its value, or ${env:NAME} with"
                                        + " config.providers"))
                .or(() -> LOOKALIKE.matcher(value).results().findFirst().map(this::lookalike));
    }

    private String lookalike(MatchResult character) {
        String which = SecretKeys.mayBeQuoted(key)
                ? String.format(Locale.ROOT, ", U+%04X", character.group().codePointAt(0))
                : "";
        return "has an invisible or full-width character" + which + ": type the value again in plain characters";
    }

    private Optional<String> path() {
        if (!DirectorySettings.KEYS.contains(key) && !key.endsWith(".location") && !key.endsWith(".file")) {
            return Optional.empty();
        }
        return when(TILDE, "has ~, which only a shell expands: write the whole path")
                .or(() -> when(DRIVE, "has a drive letter of Windows: write a path of this machine"));
    }

    private Optional<String> separators() {
        if (key.equals(StandardAuthorizer.SUPER_USERS_CONFIG)) {
            return when(BETWEEN_USERS, "has several users in one name: separate them with semicolons");
        }
        ConfigDef.ConfigKey known = KnownKeys.definition(key);
        if (known == null || known.type == ConfigDef.Type.PASSWORD || key.endsWith(".rules")) {
            return Optional.empty();
        }
        if (known.type != ConfigDef.Type.LIST && !MAPS.contains(key)) {
            return when(TERMINATOR, "ends with a comma or semicolon, which is part of the value: remove it");
        }
        return when(EMPTY_ENTRY, "has an empty entry: remove the extra comma")
                .or(() -> when(BRACKETS, "has brackets, which are part of the value: write it without them"))
                .or(() -> when(
                        DirectorySettings.KEYS.contains(key) ? BETWEEN_PATHS : BETWEEN_ENTRIES,
                        "has another separator than a comma: write only commas between the entries"));
    }

    private Optional<String> when(Pattern mistake, String claim) {
        return mistake.matcher(value).find() ? Optional.of(claim) : Optional.empty();
    }
}
