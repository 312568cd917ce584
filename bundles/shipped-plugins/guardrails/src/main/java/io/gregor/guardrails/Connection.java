package io.gregor.guardrails;

import io.gregor.api.cluster.Clients;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.common.utils.Time;

/** What the filters remember of a connection. Shared: any thread; the connection has one request at a time. */
final class Connection {
    /** kafka-python gives a broker two seconds to tell its versions, and kcat five to tell the metadata. */
    private static final long MAX_GREETING_DELAY_NS = TimeUnit.MILLISECONDS.toNanos(500);

    private volatile Client client;
    private volatile boolean isHeld;
    private volatile long heldUntilNs;

    Connection(Client client) {
        this.client = client;
    }

    /** Who has sent this request. */
    Client client(RequestContext context, Clients clients) {
        if (!client.sends(context)) {
            client = Client.of(context, clients);
        }
        return client;
    }

    /** Whether a request only finds out about the cluster. */
    static boolean isGreeting(ApiKeys api) {
        return api == ApiKeys.API_VERSIONS || api == ApiKeys.METADATA;
    }

    /** How long a request waits. A greeting serves only a part of its delay, and leaves the rest to the next other request. */
    long waitNs(ApiKeys api, long delayNs, Time time) {
        if (isGreeting(api)) {
            if (delayNs > 0) {
                heldUntilNs = time.nanoseconds() + delayNs;
                isHeld = true;
            }
            return Math.min(delayNs, MAX_GREETING_DELAY_NS);
        }
        if (!isHeld) {
            return delayNs;
        }
        isHeld = false;
        return Math.max(delayNs, heldUntilNs - time.nanoseconds());
    }
}
