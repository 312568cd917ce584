package io.gregor.dispatch.internal.filter;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.gregor.api.records.RecordFilter;
import io.gregor.internal.metadata.ServedMetadata;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.image.TopicImage;

/** Tells one record filter which partitions of its topics this broker leads. Shared: any thread. */
public final class FilterLeaderships {
    /** Runs the code of a filter that no request waits for. */
    public static final Executor THREADS = Thread.ofVirtual().name("gregor-filter-notice")::start;

    /** A wait refers to the filter's bundle, so the wait must end soon after that bundle has left. */
    private static final long WAIT_MS = 5_000;

    private final BoundFilter filter;
    private final AtomicBoolean isWatching = new AtomicBoolean();

    @GuardedBy("this")
    private final Set<Leadership> told = new HashSet<>();

    private volatile MetadataImage toldImage = MetadataImage.EMPTY;

    private record Leadership(TopicIdPartition partition, int leaderEpoch) {}

    FilterLeaderships(BoundFilter filter) {
        this.filter = filter;
    }

    /** Brings the filter up to the metadata of a request, and keeps the filter informed from then on. Call it within the filter's call. */
    public void beforeRecords(RecordFilter service, FilteredTopics topics, FilterRegistry registry) {
        if (isNews(topics.image())) {
            tell(service, topics, registry.nodeId());
        }
        if (!isWatching.get() && !isWatching.getAndSet(true)) {
            watch(topics.image(), registry);
        }
    }

    private synchronized void tell(RecordFilter service, FilteredTopics topics, int nodeId) {
        if (!isNews(topics.image())) {
            return;
        }
        Set<Leadership> now = led(topics, nodeId);
        for (Leadership earlier : List.copyOf(told)) {
            if (!now.contains(earlier) && told.remove(earlier)) {
                service.leadershipChanged(earlier.partition().topicPartition(), false);
            }
        }
        for (Leadership present : now) {
            if (told.add(present)) {
                service.leadershipChanged(present.partition().topicPartition(), true);
            }
        }
        toldImage = topics.image();
    }

    /** Most changes of the metadata leave the topics and their settings alone, and then need no walk through all topics. */
    private boolean isNews(MetadataImage image) {
        MetadataImage last = toldImage;
        return image.offset() > last.offset() && differs(image, last);
    }

    private static boolean differs(MetadataImage image, MetadataImage other) {
        return image.topics() != other.topics() || image.configs() != other.configs();
    }

    private Set<Leadership> led(FilteredTopics topics, int nodeId) {
        Set<Leadership> led = new HashSet<>();
        for (TopicImage topic : topics.image().topics().topicsById().values()) {
            if (topics.of(topic.name()).stages().stream().anyMatch(stage -> stage.filter() == filter)) {
                topic.partitions().forEach((index, partition) -> {
                    if (partition.leader == nodeId) {
                        led.add(new Leadership(
                                new TopicIdPartition(topic.id(), index, topic.name()), partition.leaderEpoch));
                    }
                });
            }
        }
        return led;
    }

    private void watch(MetadataImage seen, FilterRegistry registry) {
        ServedMetadata metadata = registry.topics().served();
        if (metadata == null || !filter.isUsed()) {
            isWatching.set(false);
            return;
        }
        var _ = metadata.await(image -> differs(image, seen), WAIT_MS)
                .whenCompleteAsync((_, _) -> catchUp(metadata.image(), registry), THREADS);
    }

    private void catchUp(MetadataImage image, FilterRegistry registry) {
        try {
            if (filter.isUsed() && filter.inService(ApiKeys.PRODUCE.id) instanceof RecordFilter service) {
                tell(service, registry.filteredTopics(image), registry.nodeId());
            }
        } catch (RuntimeException | LinkageError fault) {
            filter.recordFailure(ApiKeys.PRODUCE.id, "leadershipChanged threw " + fault);
        }
        watch(image, registry);
    }
}
