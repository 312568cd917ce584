package io.gregor.itest.faults.work;

import io.gregor.testkit.history.Reader;
import io.gregor.testkit.history.Sighting;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;

/** Owned by a worker's thread. A group member whose every record is in the history. */
final class Member {
    private final Client client;
    private final Meter meter;
    private final Reader reader;
    private final Map<TopicPartition, Long> positions = new HashMap<>();

    Member(Worker worker, Client client, String group, IsolationLevel isolation) {
        this.client = client;
        meter = worker.work.meter();
        reader = worker.work.history().reader(worker.name, group, isolation);
        client.join(group, isolation);
    }

    Client.Polled poll() {
        Client.Polled polled = client.poll();
        if (polled.isReassigned()) {
            reader.reassigned();
            positions.clear();
        }
        for (Sighting seen : polled.records()) {
            reader.read(seen);
            positions.put(seen.partition(), seen.offset() + 1);
        }
        meter.read(polled.records().size());
        return polled;
    }

    /** The offsets to commit for what was read since the last call, within the current assignment. */
    Map<TopicPartition, Long> takePositions() {
        Map<TopicPartition, Long> taken = Map.copyOf(positions);
        positions.clear();
        return taken;
    }
}
