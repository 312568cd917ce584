package io.gregor.shared.secrets;

import io.gregor.internal.change.LiveConfig.JournalEntry;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Hides the secret values of a journal entry. Earlier releases have kept some. Immutable. */
public final class JournalSecrets {
    /** The rules of shipped plugins. Their keys have no definition, but whoever may read the journal may list them too. */
    private static final Pattern PUBLIC_RULE = Pattern.compile("(faults\\.rule|guardrails\\.(rule|v2))\\.[a-z0-9-]+");

    private JournalSecrets() {}

    /** Returns the entry with its secret values hidden, also in the result. */
    public static JournalEntry hiddenIn(JournalEntry entry) {
        if (!entry.isOfSettings() && !entry.source().equals(JournalEntry.FROM_FILE)) {
            return entry;
        }
        // The words before the first colon or comma say whether it was applied.
        String status = entry.result().split("[:,]", 2)[0];
        String reason = SecretValues.of(entry.before(), key -> false)
                .and(SecretValues.of(entry.after(), key -> false))
                .hiddenIn(entry.result().substring(status.length()));
        return entry.with(shown(entry.before()), shown(entry.after()), status + reason);
    }

    private static Map<String, String> shown(Map<String, String> values) {
        Map<String, String> shown = new TreeMap<>(values);
        shown.replaceAll((key, value) ->
                key.equals(JournalEntry.MORE_KEYS) || PUBLIC_RULE.matcher(key).matches()
                        ? value
                        : SecretKeys.shown(key, value));
        return shown;
    }
}
