package io.gregor.internal.security;

import java.security.Provider;
import java.security.Security;
import java.util.Map;
import javax.security.auth.callback.CallbackHandler;
import javax.security.sasl.SaslException;
import javax.security.sasl.SaslServer;
import javax.security.sasl.SaslServerFactory;
import org.jspecify.annotations.Nullable;

/**
 * Lets a callback handler that is a {@link SaslServerFactory} create its own server. Kafka's authenticator gets servers
 * only from the JVM's security providers, and this one is the way from there to a plugin's service. It refers to no
 * bundle that can be replaced, so it stays installed, and has no effect for other handlers. Immutable.
 */
public final class HandlerProvider extends Provider {
    private static final long serialVersionUID = 1;

    private HandlerProvider(String mechanism) {
        super("Gregor-" + mechanism, "1", "the SASL mechanism of a plugin");
        putService(new Service(this, "SaslServerFactory", mechanism, Factory.class.getName(), null, null) {
            @Override
            public Object newInstance(@Nullable Object parameter) {
                return new Factory();
            }
        });
    }

    /** Installs the provider of a mechanism ahead of all others, unless it is there. */
    public static void install(String mechanism) {
        Security.insertProviderAt(new HandlerProvider(mechanism), 1);
    }

    private static final class Factory implements SaslServerFactory {
        @Override
        public @Nullable SaslServer createSaslServer(
                String mechanism, String protocol, String host, Map<String, ?> settings, CallbackHandler handler)
                throws SaslException {
            return handler instanceof SaslServerFactory own
                    ? own.createSaslServer(mechanism, protocol, host, settings, handler)
                    : null;
        }

        /** Names nothing, because this provider alone serves no login. */
        @Override
        public String[] getMechanismNames(Map<String, ?> settings) {
            return new String[0];
        }
    }
}
