package io.gregor.security.sasl.internal;

import io.gregor.api.security.SaslMechanism;
import java.io.IOException;
import java.util.AbstractMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.CallbackHandler;
import javax.security.auth.callback.NameCallback;
import javax.security.auth.callback.UnsupportedCallbackException;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.sasl.SaslServer;
import javax.security.sasl.SaslServerFactory;
import org.apache.kafka.common.security.auth.AuthenticateCallbackHandler;
import org.jspecify.annotations.Nullable;

/**
 * The callback handlers of one login, by mechanism. Kafka's authenticator tells nobody which mechanism and user a failed
 * client has tried, but it gets that mechanism's handler from this map, and passes the user to it. Shared: the handshake
 * thread writes, and the processor thread reads.
 */
final class LoginAttempt extends AbstractMap<String, AuthenticateCallbackHandler> {
    private final Mechanisms mechanisms;
    private final SaslMechanism.Client client;

    private volatile String mechanism = "";
    private volatile String claimedUser = "";

    LoginAttempt(Mechanisms mechanisms, SaslMechanism.Client client) {
        this.mechanisms = mechanisms;
        this.client = client;
    }

    /** Empty before the client's handshake. */
    String mechanism() {
        return mechanism;
    }

    /** Empty if the mechanism has not named one. */
    String claimedUser() {
        return claimedUser;
    }

    @Override
    public Set<Map.Entry<String, AuthenticateCallbackHandler>> entrySet() {
        return mechanisms.handlers().entrySet();
    }

    @Override
    public @Nullable AuthenticateCallbackHandler get(Object chosen) {
        AuthenticateCallbackHandler handler = mechanisms.handlers().get(chosen);
        if (handler == null) {
            return null;
        }
        mechanism = chosen.toString();
        if (mechanisms.isServedByPlugin(mechanism)) {
            return new OfPlugin(handler);
        }
        return mechanisms.namesUserInCallback(mechanism) ? new Watching(handler) : handler;
    }

    /** Notes the user's name on its way to the listener's handler, which the listener configures and closes. */
    private class Watching implements AuthenticateCallbackHandler {
        private final AuthenticateCallbackHandler handler;

        Watching(AuthenticateCallbackHandler handler) {
            this.handler = handler;
        }

        @Override
        public void handle(Callback[] callbacks) throws IOException, UnsupportedCallbackException {
            for (Callback callback : callbacks) {
                if (callback instanceof NameCallback name) {
                    claimedUser = Objects.requireNonNullElse(name.getDefaultName(), "");
                }
            }
            handler.handle(callbacks);
        }

        @Override
        public void configure(Map<String, ?> settings, String name, List<AppConfigurationEntry> entries) {}

        @Override
        public void close() {}
    }

    /** Gives Kafka a server that calls the plugin, by way of the {@code HandlerProvider}. */
    private final class OfPlugin extends Watching implements SaslServerFactory {
        OfPlugin(AuthenticateCallbackHandler handler) {
            super(handler);
        }

        @Override
        public SaslServer createSaslServer(
                String name, String protocol, String host, Map<String, ?> settings, CallbackHandler self) {
            return new PluginSaslServer(name, mechanisms.services(), client, user -> claimedUser = user);
        }

        @Override
        public String[] getMechanismNames(Map<String, ?> settings) {
            return new String[] {mechanism};
        }
    }
}
