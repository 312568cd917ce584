package io.gregor.console.internal.access;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** Finds the settings that choose code, or that have a config provider read a file or a variable. Immutable. */
public final class OwnersSettings {
    private static final Pattern KEY = Pattern.compile("\\.class(es|\\.name)?$|metrics?\\.reporters$|config\\.providers"
            + "|security\\.providers|gregor\\.(plugin\\.|console\\.|http\\.|channel\\.layer|authenticator)");

    private OwnersSettings() {}

    /** The key of the first such setting among the words of a command. */
    public static Optional<String> firstIn(List<String> words) {
        for (String word : words) {
            String key = word.replaceFirst("^--set=", "").split("=", 2)[0].strip();
            if (word.contains("${") || KEY.matcher(key.toLowerCase(Locale.ROOT)).find()) {
                return Optional.of(key);
            }
        }
        return Optional.empty();
    }
}
