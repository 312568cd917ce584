package io.gregor.shared.produce;

import java.net.InetAddress;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.auth.SecurityProtocol;

/**
 * What a plugin's append asks of the leader beyond an ordinary Produce. Appends with equal terms may share a request.
 * {@link TermsField} carries them. Immutable.
 */
public sealed interface AppendTerms {
    /**
     * The records are those of several clients, since the sender knows of no record filter on the topic. A leader that has
     * one refuses them with POLICY_VIOLATION, and the sender then names each client.
     */
    record Unfiltered() implements AppendTerms {}

    /**
     * The record filters judge this client instead of the sender.
     *
     * @param firstFilter the name of the filter at which the records begin; empty for all filters
     */
    record AsClient(
            KafkaPrincipal principal,
            InetAddress address,
            String listener,
            SecurityProtocol protocol,
            String clientId,
            String firstFilter)
            implements AppendTerms {
        /** The terms for the client of a request. */
        public static AsClient of(RequestContext client, String firstFilter) {
            return new AsClient(
                    new KafkaPrincipal(client.principal.getPrincipalType(), client.principal.getName()),
                    client.clientAddress,
                    client.listenerName.value(),
                    client.securityProtocol,
                    client.clientId(),
                    firstFilter);
        }

        /** The context that the filters see. */
        public RequestContext context(RequestContext sender) {
            return new RequestContext(
                    new RequestHeader(sender.header.apiKey(), sender.apiVersion(), clientId, sender.correlationId()),
                    sender.connectionId,
                    address,
                    principal,
                    new ListenerName(listener),
                    protocol,
                    sender.clientInformation,
                    false);
        }
    }

    /** The one record is stored only if the log has none with its key from this offset on. Otherwise: INVALID_UPDATE_VERSION. */
    record IfKeyUnchanged(long sinceOffset) implements AppendTerms {}
}
