package io.gregor.transport;

import io.gregor.api.security.Authenticators;
import io.gregor.api.security.ListenerAuthenticator;
import io.gregor.api.security.ListenerSecurity;
import io.gregor.shared.keys.GregorConfigs;
import io.gregor.transport.internal.security.ChannelPrincipal;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.config.internals.BrokerSecurityConfigs;
import org.apache.kafka.common.network.ChannelBuilders;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.common.security.ssl.SslPrincipalMapper;
import org.osgi.service.component.annotations.Component;

/** The authenticator of PLAINTEXT and SSL: builds the principal from what the channel layer knows. Immutable. */
@Component(property = Authenticators.AUTHENTICATOR + "=" + Authenticators.NONE)
public final class NoAuthenticators implements Authenticators {
    @Override
    public ListenerAuthenticator forListener(ListenerSecurity security) {
        Map<String, Object> settings = security.settings();
        Object rules = settings.get(BrokerSecurityConfigs.SSL_PRINCIPAL_MAPPING_RULES_CONFIG);
        // as in Kafka, PLAINTEXT ignores the rules; but a plugin's channel layer may bring certificates
        boolean isPlain = security.protocol() == SecurityProtocol.PLAINTEXT
                && Objects.toString(settings.get(GregorConfigs.CHANNEL_LAYER_CONFIG), "")
                        .isBlank();
        SslPrincipalMapper mapper = rules == null || isPlain ? null : SslPrincipalMapper.fromRules(rules.toString());
        // one builder per connection, because builders need not be thread-safe
        return (layer, connection) -> new ChannelPrincipal(
                layer,
                ChannelBuilders.createPrincipalBuilder(settings, null, mapper),
                security.listener().value(),
                connection.clientAddress());
    }
}
