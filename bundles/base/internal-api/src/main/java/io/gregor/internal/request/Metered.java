package io.gregor.internal.request;

import org.apache.kafka.server.quota.ClientQuotaType;

/**
 * A request that is subject to quotas. The requests that handlers receive implement it. Dispatch records the time of
 * every request, writes the longest throttle time into the response, and throttles the connection. The responding
 * thread calls these methods before it responds.
 */
public interface Metered {
    /** The size of header and body as received. */
    int sizeInBytes();

    /**
     * Records the request's time now, for a handler that responds differently to a throttled client.
     *
     * @return the throttle time of the request quota, in milliseconds; 0 if the client is within it
     */
    int recordTime();

    /**
     * Reports that another quota throttles the client.
     *
     * @param type the quota
     * @param throttleTimeMs how long, in milliseconds; 0 does nothing
     */
    void throttle(ClientQuotaType type, int throttleTimeMs);
}
