package io.gregor.handlers.cluster.internal;

import io.gregor.internal.dispatch.ServedApis;
import org.apache.kafka.common.message.ApiVersionsResponseData.ApiVersion;
import org.apache.kafka.common.message.ApiVersionsResponseData.ApiVersionCollection;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * The served APIs without the client telemetry APIs. Those are advertised only while a receiver is registered, although
 * their requests are still served. Immutable.
 *
 * @param served all served APIs
 * @param rest the APIs to advertise; the same object for as long as {@code served} is unchanged
 */
public record WithoutTelemetry(ServedApis.Snapshot served, ServedApis.Snapshot rest) {
    /** Removes the telemetry APIs. */
    public static WithoutTelemetry of(ServedApis.Snapshot served) {
        ApiVersionCollection rest = new ApiVersionCollection();
        for (ApiVersion api : served.apis()) {
            if (api.apiKey() != ApiKeys.GET_TELEMETRY_SUBSCRIPTIONS.id && api.apiKey() != ApiKeys.PUSH_TELEMETRY.id) {
                rest.add(api.duplicate());
            }
        }
        return new WithoutTelemetry(
                served, rest.size() == served.apis().size() ? served : new ServedApis.Snapshot(rest));
    }
}
