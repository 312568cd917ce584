package io.gregor.itest.faults.work;

import io.gregor.testkit.history.Sighting;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;

/**
 * Owned by its own thread. Reads, processes and writes: copies each record, and commits the group's offsets in the same
 * transaction. One transaction in five is aborted and repeated.
 */
final class Copies extends Worker {
    private final Client.Library library;

    Copies(Client.Library library, Work work) {
        super(library.name(Topics.COPY_GROUP), work);
        this.library = library;
    }

    @Override
    void session() {
        try (Client client = library.open(name, work)) {
            Producer producer = new Producer(this, client, true);
            Member member = new Member(this, client, Topics.COPY_GROUP, IsolationLevel.READ_COMMITTED);
            boolean isUsable = true;
            while (isUsable && pause(random.nextInt(1500))) {
                List<Sighting> records = member.poll().records();
                isUsable = records.isEmpty() || copy(producer, records, member.takePositions());
            }
        }
    }

    private boolean copy(Producer producer, List<Sighting> records, Map<TopicPartition, Long> offsets) {
        Runnable sends = () -> records.forEach(
                seen -> producer.send(Topics.COPIES.get(seen.partition().partition()), seen.record()));
        if (random.nextInt(4) == 0) {
            producer.begin(sends);
            if (!producer.end(offsets, false)) {
                return false;
            }
        }
        producer.begin(sends);
        boolean isUsable = producer.end(offsets, true);
        succeeded();
        return isUsable;
    }
}
