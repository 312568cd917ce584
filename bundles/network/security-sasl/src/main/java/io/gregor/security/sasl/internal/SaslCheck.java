package io.gregor.security.sasl.internal;

import io.gregor.api.security.ListenerSecurity;
import io.gregor.internal.security.ListenerCheck;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.security.auth.login.AppConfigurationEntry;
import org.apache.kafka.common.security.JaasContext;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.common.utils.Utils;

/** Reads a listener's SASL settings as a start does. It performs no login, which may call a server. Immutable. */
public final class SaslCheck implements ListenerCheck {
    @Override
    public Optional<String> check(ListenerSecurity security, boolean isInterBroker) {
        if (!isSasl(security)) {
            return Optional.empty();
        }
        SaslSettings settings = new SaslSettings(security);
        Map<String, JaasContext> contexts = settings.contexts();
        contexts.forEach((mechanism, context) -> loadModules(settings, mechanism, context));
        for (String mechanism : contexts.keySet()) {
            // A plugin's callback handler may register the provider when it is configured.
            if (settings.handlerClass(mechanism) == null
                    && !settings.ofPlugins().contains(mechanism)) {
                settings.checkOffered(mechanism);
            }
        }
        return Optional.of("SASL with " + String.join(", ", settings.enabled()) + "; no login was tried");
    }

    @Override
    public List<String> unchecked(ListenerSecurity security) {
        if (!isSasl(security)) {
            return List.of();
        }
        SaslSettings settings = new SaslSettings(security);
        return settings.ofPlugins().stream()
                .filter(mechanism -> !settings.ofProviders().contains(mechanism))
                .map(mechanism -> "whether a plugin offers the SASL mechanism " + mechanism)
                .toList();
    }

    private static boolean isSasl(ListenerSecurity security) {
        return security.protocol() == SecurityProtocol.SASL_PLAINTEXT
                || security.protocol() == SecurityProtocol.SASL_SSL;
    }

    /** A login module registers its SASL provider when it is loaded. */
    private static void loadModules(SaslSettings settings, String mechanism, JaasContext context) {
        for (AppConfigurationEntry entry : context.configurationEntries()) {
            try {
                Class.forName(entry.getLoginModuleName(), true, Utils.getContextOrKafkaClassLoader());
            } catch (ClassNotFoundException | LinkageError missing) {
                throw settings.cannot(mechanism, "its login module is neither Kafka's nor in deploy/", missing);
            }
        }
    }
}
