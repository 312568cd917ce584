package io.gregor.shared.secrets;

import io.gregor.internal.change.LiveConfig.JournalEntry;
import java.util.Map;
import java.util.TreeMap;

/** Hides the secret values of a journal entry. Earlier releases have kept some. Immutable. */
public final class JournalSecrets {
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
        shown.replaceAll((key, value) -> key.equals(JournalEntry.MORE_KEYS) ? value : SecretKeys.shown(key, value));
        return shown;
    }
}
