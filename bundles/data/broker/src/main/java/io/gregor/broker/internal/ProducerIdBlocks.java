package io.gregor.broker.internal;

import io.gregor.internal.broker.ProducerIds;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.coordinator.transaction.ProducerIdManager;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Hands out producer ids from the blocks that Kafka's manager fetches. Shared: any thread. */
public final class ProducerIdBlocks implements ProducerIds {
    private static final Logger LOGGER = LoggerFactory.getLogger(ProducerIdBlocks.class);

    private final ProducerIdManager kafka;

    /** Wraps Kafka's producer id manager. */
    public ProducerIdBlocks(ProducerIdManager kafka) {
        this.kafka = kafka;
    }

    /** Requests the first block without waiting for it, so that the first producer does not have to retry. */
    public void prefetch() {
        try {
            long unused = kafka.generateProducerId();
            LOGGER.debug("prefetching skipped a producer id: id={}", unused);
        } catch (Exception noBlockYet) {
            LOGGER.trace("requested the first block of producer ids", noBlockYet);
        }
    }

    @Override
    public long next() {
        try {
            return kafka.generateProducerId();
        } catch (KafkaException retriable) {
            throw retriable;
        } catch (Exception fault) {
            throw new KafkaException("no producer id could be generated", fault);
        }
    }
}
