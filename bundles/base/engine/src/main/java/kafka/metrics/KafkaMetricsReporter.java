package kafka.metrics;

import kafka.utils.VerifiableProperties;

/** A reporter that {@code kafka.metrics.reporters} names. It reads Yammer's registry on threads of its own. */
public interface KafkaMetricsReporter {
    /** Starts the reporter with the node's settings. Called once. */
    void init(VerifiableProperties props);
}
