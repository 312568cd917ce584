package io.gregor.internal.quota;

import java.util.List;
import org.apache.kafka.server.quota.ClientQuotaType;

/**
 * Shows the throttled connections. A service with the property {@code role}. Shared: any thread; each call returns a
 * snapshot.
 */
public interface QuotaView {
    /** A throttled connection. {@code user} is the principal's name; {@code remainingMs} is 0 or more. */
    record ThrottledRow(ClientQuotaType type, String user, String clientId, long remainingMs) {}

    /** Returns all throttled connections, in no particular order. */
    List<ThrottledRow> throttled();
}
