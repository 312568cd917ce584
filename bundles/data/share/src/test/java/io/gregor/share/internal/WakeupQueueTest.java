package io.gregor.share.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.server.purgatory.DelayedOperationKey;
import org.apache.kafka.server.share.fetch.DelayedShareFetchGroupKey;
import org.junit.jupiter.api.Test;

class WakeupQueueTest {
    private static final DelayedOperationKey KEY =
            new DelayedShareFetchGroupKey("g", new TopicIdPartition(Uuid.randomUuid(), 0, "t"));

    private final List<DelayedOperationKey> woken = new ArrayList<>();
    private final List<Runnable> background = new ArrayList<>();
    private final WakeupQueue wakeups = new WakeupQueue(woken::add, background::add);

    @Test
    void defersWakeupsUntilItIsRun() {
        wakeups.add(KEY);
        assertThat(woken).isEmpty();

        wakeups.run();

        assertThat(woken).containsExactly(KEY);
    }

    @Test
    void runsWorkThatIsAddedDuringARun() {
        List<String> order = new ArrayList<>();
        wakeups.later(() -> {
            order.add("begin");
            wakeups.later(() -> order.add("added"));
            wakeups.run();
            order.add("end");
        });

        wakeups.run();

        assertThat(order).containsExactly("begin", "end", "added");
    }

    @Test
    void passesALongDrainOn() {
        for (int count = 0; count < 100; count++) {
            wakeups.add(KEY);
        }

        wakeups.run();
        wakeups.run();
        assertThat(woken).hasSize(64);
        assertThat(background).hasSize(1);

        background.get(0).run();
        wakeups.add(KEY);
        wakeups.run();
        assertThat(woken).hasSize(101);
    }

    @Test
    void continuesAfterAFailure() {
        wakeups.later(() -> {
            throw new IllegalStateException("fault of one");
        });
        wakeups.add(KEY);

        wakeups.run();
        wakeups.add(KEY);
        wakeups.run();

        assertThat(woken).containsExactly(KEY, KEY);
    }
}
