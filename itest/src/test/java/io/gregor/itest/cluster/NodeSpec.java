package io.gregor.itest.cluster;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a node of a {@link Cluster} is made of. Immutable.
 *
 * @param port the plaintext port of a broker's clients, or the controller's port
 * @param settings a complete configuration as {@code key=value}; of two values for a key the later is in effect
 * @param formatOptions more arguments of the command that formats the log directories
 */
public record NodeSpec(
        int id, Path home, int port, List<Path> logDirs, List<String> settings, List<String> formatOptions) {
    public NodeSpec(int id, Path home, int port, List<Path> logDirs, List<String> settings) {
        this(id, home, port, logDirs, settings, List.of());
    }

    public NodeSpec formattedWith(String... options) {
        return new NodeSpec(id, home, port, logDirs, settings, List.of(options));
    }

    /** Whether the node is a controller and no broker. */
    public boolean isController() {
        return id >= Cluster.CONTROLLER;
    }

    /** The value that the settings give a key. */
    public Optional<String> setting(String key) {
        return settings.stream()
                .filter(setting -> setting.startsWith(key + "="))
                .reduce((earlier, later) -> later)
                .map(setting -> setting.substring(key.length() + 1));
    }

    /** The same node with more settings. */
    public NodeSpec with(List<String> more) {
        return new NodeSpec(
                id,
                home,
                port,
                logDirs,
                Stream.concat(settings.stream(), more.stream()).toList(),
                formatOptions);
    }
}
