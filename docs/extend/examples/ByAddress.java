package io.gregor.testsupport.docs;

import io.gregor.api.security.Authenticators;
import io.gregor.api.security.ListenerAuthenticator;
import io.gregor.api.security.ListenerSecurity;
import java.util.Optional;
import org.apache.kafka.common.network.Authenticator;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.auth.KafkaPrincipalSerde;
import org.apache.kafka.common.security.authenticator.DefaultKafkaPrincipalBuilder;
import org.osgi.service.component.annotations.Component;

/** Names each client after its address, for a network in which addresses can be trusted. Immutable. */
@Component(property = Authenticators.AUTHENTICATOR + "=by-address")
public final class ByAddress implements Authenticators {
    @Override
    public ListenerAuthenticator forListener(ListenerSecurity security) {
        return (layer, connection) ->
                new Known(new KafkaPrincipal("User", connection.clientAddress().getHostAddress()));
    }

    private record Known(KafkaPrincipal principal) implements Authenticator {
        @Override
        public void authenticate() {}

        @Override
        public boolean complete() {
            return true;
        }

        /** A broker needs this to forward the client's requests to the controller. */
        @Override
        public Optional<KafkaPrincipalSerde> principalSerde() {
            return Optional.of(new DefaultKafkaPrincipalBuilder(null, null));
        }

        @Override
        public void close() {}
    }
}
