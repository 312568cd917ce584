package io.gregor.shell.internal.config;

import io.gregor.internal.node.NodeConfig;
import io.gregor.shared.keys.GregorConfigs;
import io.gregor.shared.keys.ListenerOption;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.server.config.AbstractKafkaConfig;

/** The keys that a listener has, without its prefix. Immutable. */
public final class ListenerKeys {
    /** The words of {@code listener:set} that are parts of other settings. */
    public static final List<String> WORDS = List.of("address", "host", "port", "advertised", "protocol");

    private static final Set<String> KAFKAS = Set.copyOf(AbstractKafkaConfig.CONFIG_DEF.names());

    private ListenerKeys() {}

    /** The words, and the keys that need no SASL mechanism before them. */
    public static Stream<String> usual() {
        return Stream.concat(WORDS.stream(), ListenerOption.settings().stream());
    }

    /** The authenticator that a listener's settings choose instead of its protocol's. */
    public static Optional<String> authenticator(NodeConfig config, String prefix) {
        return chosen(config, prefix, GregorConfigs.AUTHENTICATOR_CONFIG);
    }

    /** The plugin's part of a listener, which gets all its keys, in words. */
    public static Optional<String> pluginPart(NodeConfig config, String prefix) {
        return authenticator(config, prefix)
                .filter(name -> !name.matches("none|sasl"))
                .map(name -> "authenticator " + name)
                .or(() -> chosen(config, prefix, GregorConfigs.CHANNEL_LAYER_CONFIG)
                        .filter(name -> !name.matches("plain|tls"))
                        .map(name -> "channel layer " + name));
    }

    private static Optional<String> chosen(NodeConfig config, String prefix, String key) {
        Map<String, Object> given = config.values().originals();
        return Optional.ofNullable(given.getOrDefault(prefix + key, given.get(key)))
                .map(name -> name.toString().strip())
                .filter(name -> !name.isEmpty());
    }

    /** Whether the key has a meaning, but not as a setting with a listener's prefix. No plugin owns it then. */
    public static boolean isMisplaced(String key) {
        return !ListenerOption.isDefined(key)
                && (WORDS.contains(key)
                        || KAFKAS.contains(key)
                        || GregorConfigs.names().contains(key));
    }
}
