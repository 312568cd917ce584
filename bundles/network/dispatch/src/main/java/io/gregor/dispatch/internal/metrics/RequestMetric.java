package io.gregor.dispatch.internal.metrics;

/** The histograms of a request, with Kafka's names. Immutable. */
public enum RequestMetric {
    REQUEST_QUEUE_TIME(0, "RequestQueueTimeMs", true),
    LOCAL_TIME(1, "LocalTimeMs", true),
    REMOTE_TIME(2, "RemoteTimeMs", true),
    THROTTLE_TIME(3, "ThrottleTimeMs", true),
    RESPONSE_QUEUE_TIME(4, "ResponseQueueTimeMs", true),
    RESPONSE_SEND_TIME(5, "ResponseSendTimeMs", true),
    TOTAL_TIME(6, "TotalTimeMs", true),
    REQUEST_BYTES(7, "RequestBytes", false),
    /** Only Produce and Fetch have this metric and the next one. */
    MESSAGE_CONVERSIONS_TIME(8, "MessageConversionsTimeMs", true),
    TEMPORARY_MEMORY(9, "TemporaryMemoryBytes", false);

    /** Times are kept in nanoseconds, in steps of about a microsecond. */
    private static final int TIME_UNIT_BITS = 10;

    private static final double MS_PER_NS = 1e-6;

    private final int place;
    private final String beanName;
    private final boolean isTime;

    RequestMetric(int place, String beanName, boolean isTime) {
        this.place = place;
        this.beanName = beanName;
        this.isTime = isTime;
    }

    /** The index of the metric, from 0. */
    int place() {
        return place;
    }

    /** The {@code name} of its MBeans. */
    String beanName() {
        return beanName;
    }

    /** Whether only APIs that carry records have this metric. */
    boolean hasRecords() {
        return compareTo(REQUEST_BYTES) > 0;
    }

    /** How many low bits of its values do not matter. */
    int unitBits() {
        return isTime ? TIME_UNIT_BITS : 0;
    }

    /** The factor from the recorded unit to the unit in JMX. */
    double shownPerUnit() {
        return isTime ? MS_PER_NS : 1;
    }
}
