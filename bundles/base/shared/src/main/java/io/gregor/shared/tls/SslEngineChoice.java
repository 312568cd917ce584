package io.gregor.shared.tls;

import io.gregor.boringssl.BoringSsl;
import io.gregor.internal.node.NodeConfig;
import io.gregor.shared.keys.GregorConfigs;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.server.config.AbstractKafkaConfig;
import org.jspecify.annotations.Nullable;

/** Reads {@code gregor.ssl.engine}. The library loads only for a listener that asks for it. Immutable. */
public final class SslEngineChoice {
    /** The setting, for messages. */
    static final String BORINGSSL = GregorConfigs.SSL_ENGINE_CONFIG + "=" + GregorConfigs.SSL_ENGINE_BORINGSSL;

    private SslEngineChoice() {}

    /** Whether the settings of a listener, without its prefix, ask for BoringSSL. */
    static boolean asksForBoringSsl(Map<String, ?> settings) {
        return isBoringSsl(settings.get(GregorConfigs.SSL_ENGINE_CONFIG));
    }

    private static boolean asksForBoringSsl(AbstractKafkaConfig values, ListenerName listener) {
        return isBoringSsl(values.originals().get(listener.configPrefix() + GregorConfigs.SSL_ENGINE_CONFIG));
    }

    private static boolean isBoringSsl(@Nullable Object value) {
        return value != null && value.toString().strip().equals(GregorConfigs.SSL_ENGINE_BORINGSSL);
    }

    /** Returns a line with the cause and the way out if this listener asks for BoringSSL, and that does not load. */
    public static Optional<String> unmet(NodeConfig config, String listener) {
        ListenerName name = ListenerName.normalised(listener);
        return asksForBoringSsl(config.values(), name)
                ? BoringSsl.problem().map(problem -> name.configPrefix() + notLoaded(problem))
                : Optional.empty();
    }

    /** Returns a warning if this listener asks for BoringSSL, but has a protocol without TLS. */
    public static Optional<String> unused(AbstractKafkaConfig values, String listener) {
        ListenerName name = ListenerName.normalised(listener);
        SecurityProtocol protocol =
                values.effectiveListenerSecurityProtocolMap().get(name);
        return (protocol == SecurityProtocol.PLAINTEXT || protocol == SecurityProtocol.SASL_PLAINTEXT)
                        && asksForBoringSsl(values, name)
                ? Optional.of("listener=" + listener + " does not encrypt, because it has protocol=" + protocol + "; "
                        + BORINGSSL + " applies only to SSL and SASL_SSL")
                : Optional.empty();
    }

    static String notLoaded(String problem) {
        return BORINGSSL + " cannot be used, because the library does not load: " + problem
                + "; it needs macOS or Linux with glibc, on x86-64 or Arm, and the right to execute files in run/tmp of the node's home";
    }
}
