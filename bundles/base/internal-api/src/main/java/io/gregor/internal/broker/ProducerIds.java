package io.gregor.internal.broker;

/**
 * Generates producer ids from blocks that the controller allocates. A service of the broker bundle. Shared: any thread.
 */
public interface ProducerIds {
    /**
     * Returns the next id.
     *
     * @throws org.apache.kafka.common.errors.CoordinatorLoadInProgressException while a block is being fetched; retry
     */
    long next();
}
