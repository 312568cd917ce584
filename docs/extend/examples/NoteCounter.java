package io.gregor.testsupport.docs;

import io.gregor.api.cluster.ClusterAdmin;
import io.gregor.api.cluster.ClusterMetadata;
import io.gregor.api.cluster.ClusterState;
import io.gregor.api.cluster.ClusterTask;
import io.gregor.api.cluster.Topics;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.TopicPartition;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Counts each note once in the whole cluster, and continues where the last holder has stopped. */
@Component
public final class NoteCounter implements ClusterTask {
    @Reference
    Topics topics;

    @Reference
    ClusterState state;

    @Reference
    ClusterMetadata metadata;

    @Reference
    ClusterAdmin cluster;

    @Override
    public String name() {
        return "notes";
    }

    @Override
    public void run(Lease lease) throws Exception {
        if (metadata.topic("notes").isEmpty()) {
            NewTopic notes = new NewTopic("notes", Optional.of(1), Optional.empty());
            cluster.admin().createTopics(List.of(notes)).all().get();
        }
        String saved = state.read("notes").toCompletableFuture().get().getOrDefault("progress", "0 0");
        AtomicLong count = new AtomicLong(Long.parseLong(saved.split(" ")[0]));
        Topics.Start start = new Topics.Start(Map.of(0, Long.valueOf(saved.split(" ")[1])), false);
        Future<Void> following = topics.follow("notes", start, records -> {
            long next =
                    records.nextOffsets().get(new TopicPartition("notes", 0)).offset();
            lease.put("progress", count.addAndGet(records.count()) + " " + next)
                    .toCompletableFuture()
                    .join();
        });
        try {
            following.get();
        } finally {
            following.cancel(false);
        }
    }
}
