package io.gregor.itest.faults.work;

import org.apache.kafka.common.TopicPartition;

/** Owned by its own thread. Writes single records and batches, without waiting for the earlier ones. */
final class IdempotentWrites extends Worker {
    private static final int MAX_IN_FLIGHT = 50_000;

    private final Client.Library library;
    private final Rate rate;

    IdempotentWrites(Client.Library library, Work work, double recordsPerSecond) {
        super(library.name("idempotent"), work);
        this.library = library;
        rate = new Rate(recordsPerSecond, random);
    }

    @Override
    void session() {
        try (Client client = library.open(name, work)) {
            Producer producer = new Producer(this, client, false);
            while (pause(1 + random.nextInt(300))) {
                if (producer.collect()) {
                    succeeded();
                }
                TopicPartition partition = Topics.RECORDS.get(random.nextInt(Topics.PARTITIONS));
                for (int left = rate.take(); left > 0 && producer.inFlight() < MAX_IN_FLIGHT; left--) {
                    producer.send(partition, 0);
                }
            }
            producer.flush();
        }
    }
}
