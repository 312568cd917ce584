package io.gregor.internal.dispatch;

import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.server.quota.ClientQuotaType;
import org.jspecify.annotations.Nullable;

/**
 * Where one request has spent its time. No two of the times overlap. Immutable, but for the bodies.
 *
 * @param body null for a new API key
 * @param response null if there is none yet, if the handler has sent bytes, or if the request is older than the watch
 * @param queueNs the wait for a handler thread
 * @param filterNs the calls and waits of each filter, by its name
 * @param handlerNs the handler's work
 * @param remoteNs the handler's wait for records, followers, group members or the controller
 * @param responseQueueNs the response's wait for its processor
 * @param sendNs the time to write the response to the socket
 * @param throttleNs how long the connection is throttled after the response
 * @param quota what throttles it; null if nothing or a plugin does
 * @param errors those of the response, which may include {@link Errors#NONE}
 */
public record TimedRequest(
        RequestContext context,
        @Nullable AbstractRequest body,
        @Nullable AbstractResponse response,
        long queueNs,
        Map<String, Long> filterNs,
        long handlerNs,
        long remoteNs,
        long responseQueueNs,
        long sendNs,
        long throttleNs,
        @Nullable ClientQuotaType quota,
        long responseBytes,
        Set<Errors> errors) {}
