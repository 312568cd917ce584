package io.gregor.node.internal.config;

import io.gregor.internal.node.Assignment;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** How the configuration file differs from the static settings in effect. Immutable. */
public final class FileChanges {
    private final Settings before;
    private final Settings after;

    private FileChanges(Settings before, Settings after) {
        this.before = before;
        this.after = after;
    }

    /**
     * Reads the file again, with the same overrides, and asks the config providers again. The context class loader must
     * find the classes that the settings name.
     *
     * @throws InvalidSettingsException if the file is not a valid configuration
     */
    public static FileChanges since(Settings before, Path home) {
        Settings after = Settings.read(
                        before.file(),
                        before.assignments().stream()
                                .filter(Assignment::isOverride)
                                .map(override -> override.key() + "=" + override.value())
                                .toList())
                .provided();
        try {
            ConfigParser.readChangedFile(after, home);
        } catch (InvalidSettingsException refused) {
            throw new InvalidSettingsException(after.secrets().hiddenIn(String.valueOf(refused.getMessage())));
        }
        return new FileChanges(before, after);
    }

    /** The keys that were added, removed or changed, in a new set. */
    public Set<String> keys() {
        return differing(before.values(), after.values());
    }

    /** The keys whose lines have changed to no effect, because the command line overrides them. */
    public Set<String> overridden() {
        Set<String> keys = differing(lines(before), lines(after));
        keys.retainAll(after.assignments().stream()
                .filter(Assignment::isOverride)
                .map(Assignment::key)
                .toList());
        return keys;
    }

    /** The previous values of those keys that were set, with secrets hidden. */
    public Map<String, String> before(Set<String> keys) {
        return shown(before, keys);
    }

    /** The new values of those keys that are set, with secrets hidden. */
    public Map<String, String> after(Set<String> keys) {
        return shown(after, keys);
    }

    /** The new settings, in which these keys are as before. */
    public Settings except(Set<String> keys) {
        return after.withKeysFrom(keys, before);
    }

    private static Map<String, String> shown(Settings settings, Set<String> keys) {
        Map<String, String> shown = new TreeMap<>();
        keys.stream()
                .filter(settings::isSet)
                .forEach(key -> shown.put(key, settings.assignment(key, "").substring(key.length() + 1)));
        return shown;
    }

    private static Map<String, String> lines(Settings settings) {
        Map<String, String> lines = new HashMap<>();
        settings.assignments().stream()
                .filter(one -> !one.isOverride())
                .forEach(line -> lines.put(line.key(), line.value()));
        return lines;
    }

    /** The keys whose values are not the same in both maps, sorted. */
    public static Set<String> differing(Map<String, ?> one, Map<String, ?> other) {
        Set<String> keys = new TreeSet<>(one.keySet());
        keys.addAll(other.keySet());
        keys.removeIf(key -> Objects.equals(one.get(key), other.get(key)));
        return keys;
    }
}
