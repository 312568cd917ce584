package io.gregor.testsupport.docs;

import io.gregor.api.records.FilteredRecord;
import io.gregor.api.records.FiltersRecords;
import io.gregor.api.records.RecordFilter;
import io.gregor.api.records.WriteOutcome;
import io.gregor.api.records.WrittenRecords;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.TopicPartition;
import org.osgi.service.component.annotations.Component;

/**
 * Drops a record if its partition has committed a record with the same header {@code id}.
 *
 * <p>The ids are only in the leader's memory. So a duplicate passes after a change of the leader or of this plugin, after a write whose outcome is
 * unknown, and after 100,000 further ids. Transactions pass unchecked.
 */
@Component(property = "service.ranking:Integer=-1000")
@FiltersRecords(filter_name = "deduplication", topic = "events")
public final class Deduplication implements RecordFilter {
    private static final int MOST_IDS = 100_000;

    /** For each id, whether its batch is committed. */
    private final Map<TopicPartition, SequencedMap<String, CompletableFuture<Boolean>>> partitions =
            new ConcurrentHashMap<>();

    @Override
    public void filterWrite(WrittenRecords records) {
        if (records.isTransactional()) {
            return;
        }
        var ids = partitions.computeIfAbsent(records.partition(), _ -> new LinkedHashMap<>());
        synchronized (ids) {
            for (FilteredRecord record : records) {
                Optional<CompletableFuture<Boolean>> earlier =
                        record.header("id").map(ids::get);
                if (earlier.isPresent() && !earlier.get().isDone()) {
                    records.suspend(earlier.get(), Duration.ofSeconds(4), _ -> filterWrite(records));
                    return;
                }
            }
            CompletableFuture<Boolean> own = records.outcome()
                    .thenApply(outcome -> outcome instanceof WriteOutcome.Committed)
                    .toCompletableFuture();
            for (FilteredRecord record : records) {
                record.header("id").ifPresent(id -> {
                    CompletableFuture<Boolean> earlier = ids.get(id);
                    if (earlier != null && (earlier.equals(own) || earlier.join())) {
                        records.drop(record);
                    } else {
                        ids.putLast(id, own);
                    }
                });
            }
            while (ids.size() > MOST_IDS) {
                ids.pollFirstEntry();
            }
        }
    }

    @Override
    public void leadershipChanged(TopicPartition partition, boolean isLeader) {
        partitions.remove(partition);
    }
}
