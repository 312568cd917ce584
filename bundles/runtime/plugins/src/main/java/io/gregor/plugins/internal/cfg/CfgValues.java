package io.gregor.plugins.internal.cfg;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** The values of one plugin, by PID and key. Immutable. */
public record CfgValues(Map<String, Map<String, String>> byPid) {
    static final CfgValues NONE = new CfgValues(Map.of());

    /** The names of the files that they come from. */
    public List<String> files() {
        return byPid.keySet().stream().sorted().map(pid -> pid + CfgFile.ENDING).toList();
    }

    /** Whether a service property has one of their keys or values. */
    public boolean covers(String key, String value) {
        return byPid.values().stream()
                .anyMatch(
                        one -> one.containsValue(value) || one.keySet().stream().anyMatch(key::equalsIgnoreCase));
    }

    /** The values that may choose the services of references. */
    List<Map.Entry<String, String>> bindings() {
        return byPid.values().stream()
                .flatMap(values -> values.entrySet().stream())
                .filter(one -> one.getKey().matches("(?i).*\\.(target|cardinality\\.minimum)"))
                .toList();
    }

    /** The PIDs for which the others have different values, or only one side has any. */
    List<String> differences(CfgValues others) {
        return Stream.concat(byPid.keySet().stream(), others.byPid.keySet().stream())
                .filter(pid -> !Objects.equals(byPid.get(pid), others.byPid.get(pid)))
                .distinct()
                .sorted()
                .toList();
    }

    /** Leaves out the values, which are secret. */
    @Override
    public String toString() {
        return String.join(",", files());
    }
}
