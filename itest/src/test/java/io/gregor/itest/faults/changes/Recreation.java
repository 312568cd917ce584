package io.gregor.itest.faults.changes;

import io.gregor.itest.faults.Fault;
import io.gregor.itest.faults.Part;
import io.gregor.itest.faults.Testbed;
import io.gregor.itest.faults.hosts.Victims;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.apache.kafka.common.utils.Time;

/** Owned by the thread of the changes. Deletes a topic and makes it again at once. Between two changes, it meets faults. */
public final class Recreation implements Part {
    private Testbed testbed;
    private ScratchTopic topic;

    @Override
    public List<Fault> changes(boolean isKafka) {
        return List.of(new Fault("recreate", (same, random) -> Fault.Effect.done(recreate(random))));
    }

    @Override
    public void open(Testbed opened) {
        testbed = opened;
        topic = new ScratchTopic(testbed, new Steps(testbed::calmFor, Time.SYSTEM), "plain");
    }

    private String recreate(Random random) {
        if (!topic.exists()) {
            create(random);
        }
        topic.check();
        topic.delete();
        create(random);
        topic.check();
        return "the topic has id=" + topic.id() + " and partitions="
                + topic.partitions().size();
    }

    /** The new logs are shorter or longer than the old ones, of which a node that was away still knows. */
    private void create(Random random) {
        topic.create(random.nextInt(1, 4), Victims.all(testbed, random).subList(0, 3), Map.of());
        topic.write(random.nextInt(1, 10));
    }

    @Override
    public void verify() {
        if (topic.exists() && testbed.timeline().findings().isEmpty()) {
            topic.check();
        }
    }
}
