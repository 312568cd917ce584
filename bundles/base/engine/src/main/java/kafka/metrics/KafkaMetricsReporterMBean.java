package kafka.metrics;

/** A {@link KafkaMetricsReporter} that can be stopped and started. The node registers it as a standard MBean. */
public interface KafkaMetricsReporterMBean {
    /** Starts to report at this interval. */
    void startReporter(long pollingPeriodInSeconds);

    /** Stops reporting. The node also calls it when it replaces or removes the reporter. */
    void stopReporter();

    /** The object name of the MBean. */
    String getMBeanName();
}
