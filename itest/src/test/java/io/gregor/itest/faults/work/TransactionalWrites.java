package io.gregor.itest.faults.work;

import java.util.Map;

/** Owned by its own thread. Writes transactions over all partitions. It aborts one in four and abandons one in fifty. */
final class TransactionalWrites extends Worker {
    private final Client.Library library;
    private final Rate rate;

    TransactionalWrites(Client.Library library, Work work, double recordsPerSecond) {
        super(library.name("transactional"), work);
        this.library = library;
        rate = new Rate(recordsPerSecond, random);
    }

    @Override
    void session() {
        try (Client client = library.open(name, work)) {
            Producer producer = new Producer(this, client, true);
            boolean isUsable = true;
            while (isUsable && pause(random.nextInt(1000))) {
                int records = rate.take();
                isUsable = records == 0 || transact(producer, records);
            }
        }
    }

    private boolean transact(Producer producer, int records) {
        producer.begin(() -> random.ints(records, 0, Topics.PARTITIONS)
                .forEach(index -> producer.send(Topics.RECORDS.get(index), 0)));
        // Faults should meet open transactions.
        if (pause(random.nextInt(400)) && random.nextInt(50) == 0) {
            return false;
        }
        boolean isUsable = producer.end(Map.of(), random.nextInt(4) != 0);
        succeeded();
        return isUsable;
    }
}
