package io.gregor.dispatch.internal.filter;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tells clients and the log that a topic needs a record filter which this broker lacks. Shared: any thread. */
final class MissingFilters {
    private static final Logger LOGGER = LoggerFactory.getLogger(MissingFilters.class);
    private static final long LOG_PAUSE_NS = TimeUnit.SECONDS.toNanos(10);

    private final LongSupplier clockNs;
    private volatile @Nullable Long loggedNs;

    MissingFilters(LongSupplier clockNs) {
        this.clockNs = clockNs;
    }

    /** Returns the reason for the client. */
    String report(String topic, String name) {
        String reason = "topic=" + topic + " needs the record filter " + name + ", which this broker lacks";
        Long lastNs = loggedNs;
        long nowNs = clockNs.getAsLong();
        if (lastNs == null || nowNs - lastNs >= LOG_PAUSE_NS) {
            loggedNs = nowNs;
            LOGGER.error(
                    "clients must wait: {}; deploy its plugin (plugin:list shows broken ones), or delete the topic's settings filter.{}.*",
                    reason,
                    name);
        }
        return reason;
    }
}
