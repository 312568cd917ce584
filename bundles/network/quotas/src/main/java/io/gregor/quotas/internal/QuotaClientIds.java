package io.gregor.quotas.internal;

import io.gregor.internal.node.HeapShare;
import io.gregor.internal.node.HeapShares;
import io.gregor.shared.room.FullShareWarning;
import java.util.Map;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.internals.Sanitizer;
import org.apache.kafka.server.quota.ClientQuotaManager;
import org.apache.kafka.server.quota.QuotaType;

/**
 * Chooses the client id under which a request is counted. Kafka's managers keep sensors, metrics and an MBean for each
 * client id until an hour after its last request. Once the registry has its bound, new client ids share those of
 * {@link #OTHERS}, and with them one quota. The registry itself is the count, so nothing is handed over. Shared: any
 * thread.
 */
final class QuotaClientIds {
    static final String OTHERS = "(others)";

    static final long METRIC_BYTES = HeapShare.METRIC_BYTES;

    /** The copies of the client id in names and tags. */
    private static final long BYTES_PER_LETTER = 6;

    private static final int USUAL_LENGTH = 100;

    private final Metrics metrics;
    private final Map<?, ?> registered;
    private final HeapShares shares;
    private final FullShareWarning warning;

    QuotaClientIds(Metrics metrics, HeapShares shares, Time time) {
        this.metrics = metrics;
        this.registered = metrics.metrics();
        this.shares = shares;
        this.warning = new FullShareWarning(HeapShare.QUOTA_METRICS, shares, time);
    }

    /** Calls the quota callback if the registry is full. A client id with a quota of its own keeps that. */
    String of(RequestContext who, ClientQuotaManager manager, QuotaType type) {
        String clientId = who.clientId();
        int extraLetters = clientId == null ? 0 : Math.max(0, clientId.length() - USUAL_LENGTH);
        long usedBytes = registered.size() * (METRIC_BYTES + BYTES_PER_LETTER * extraLetters);
        if (usedBytes < shares.maxBytes(HeapShare.QUOTA_METRICS)
                || hasSensor(type, "", clientId)
                || hasSensor(type, Sanitizer.sanitize(who.principal.getName()), clientId)
                || !manager.quota(who.principal, clientId).equals(manager.quota(who.principal, OTHERS))) {
            return clientId;
        }
        warning.log("new client ids share one quota as " + OTHERS, who, null, usedBytes);
        return OTHERS;
    }

    private boolean hasSensor(QuotaType type, String user, String clientId) {
        return metrics.getSensor(type + "-" + user + ":" + clientId) != null;
    }
}
