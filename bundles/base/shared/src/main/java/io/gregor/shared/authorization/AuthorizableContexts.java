package io.gregor.shared.authorization;

import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.common.requests.RequestHeader;

/** Lets an authorizer judge a request of an API that Kafka lacks. Immutable. */
public final class AuthorizableContexts {
    private AuthorizableContexts() {}

    /** Kafka's context throws if an authorizer asks for the type of a request with a new API key, as it does to log. */
    public static RequestContext withKafkaApi(RequestContext caller, ApiKeys api) {
        if (ApiKeys.hasId(caller.header.data().requestApiKey())) {
            return caller;
        }
        return new RequestContext(
                new RequestHeader(api, api.latestVersion(), caller.clientId(), caller.correlationId()),
                caller.connectionId,
                caller.clientAddress,
                caller.clientPort,
                caller.principal,
                caller.listenerName,
                caller.securityProtocol,
                caller.clientInformation,
                caller.fromPrivilegedListener,
                caller.principalSerde);
    }
}
