package io.gregor.dispatch.internal.handler;

import java.util.Optional;
import org.apache.kafka.common.message.ApiMessageType.ListenerType;
import org.apache.kafka.common.message.ApiVersionsResponseData.ApiVersion;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * The Kafka API keys and versions that the listeners of a role support. Immutable.
 *
 * @param listeners broker or controller
 * @param withUnstable whether unstable versions are included
 */
public record ServedVersions(ListenerType listeners, boolean withUnstable) {
    /** The versions that ApiVersions advertises for a key; empty if this listener type does not support it. */
    Optional<ApiVersion> of(short key) {
        if (!ApiKeys.hasId(key) || !ApiKeys.forId(key).inScope(listeners)) {
            return Optional.empty();
        }
        return ApiKeys.forId(key).toApiVersionForApiResponse(withUnstable, listeners);
    }
}
