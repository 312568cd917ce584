package io.gregor.replication.internal.producer;

/** The attributes of the MBean {@code io.gregor:type=ProducerLimit}. Shared: any thread. */
public interface ProducerLimitMetrics {
    /** The entries for a producer and a partition in all logs of this broker, at most a second ago. */
    long getEntries();

    /** The limit in effect. */
    long getMaxEntries();

    /** What is left of the reserve. */
    long getReserveEntries();

    /** The entries of the largest address of the largest principal. */
    long getLargestClientEntries();

    /** The number of refused batches. */
    long getRefusals();
}
