package io.gregor.replication.internal;

import io.gregor.internal.replication.Replicas.SessionFetch;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.FetchMetadata;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.server.FetchContext;
import org.apache.kafka.server.storage.log.FetchIsolation;
import org.apache.kafka.server.storage.log.FetchParams;
import org.apache.kafka.server.storage.log.FetchPartitionData;

/** Fetches from a {@link TestBroker} in a session, as a follower or consumer and the Fetch handler do. Owned by the test's thread. */
final class SessionReader {
    private static final short VERSION = 17;

    private final TestBroker leader;
    private final int id;
    private final Map<TopicIdPartition, FetchRequest.PartitionData> changed = new LinkedHashMap<>();
    private final List<TopicIdPartition> forgotten = new ArrayList<>();
    private FetchMetadata next = FetchMetadata.INITIAL;
    int maxBytes = LeaderFixture.MAX_BYTES;
    int minBytes = 1;
    Predicate<Set<String>> arePlain = topics -> true;
    int fullReads;

    /** Opens a session at offset 0, and fetches once. */
    SessionReader(TestBroker leader, int id, TopicIdPartition... partitions) {
        this.leader = leader;
        this.id = id;
        LinkedHashMap<TopicIdPartition, FetchResponseData.PartitionData> response = new LinkedHashMap<>();
        for (TopicIdPartition partition : partitions) {
            at(partition, 0);
            response.put(partition, FetchResponse.partitionResponse(partition, Errors.NONE));
        }
        next = FetchMetadata.newIncremental(
                context().updateAndGenerateResponseData(response, List.of()).sessionId());
        fetch();
    }

    SessionReader at(TopicIdPartition partition, long offset) {
        Optional<Integer> epoch = Optional.of(LeaderFixture.LEADER_EPOCH);
        changed.put(
                partition,
                new FetchRequest.PartitionData(
                        partition.topicId(),
                        offset,
                        0,
                        LeaderFixture.MAX_BYTES,
                        epoch,
                        offset == 0 ? Optional.empty() : epoch));
        return this;
    }

    SessionReader forget(TopicIdPartition partition) {
        forgotten.add(partition);
        return this;
    }

    /** Returns the partitions that the leader has read. */
    Map<TopicIdPartition, FetchPartitionData> fetch() {
        return LeaderFixture.completed(fetch(0));
    }

    CompletableFuture<Map<TopicIdPartition, FetchPartitionData>> fetch(long waitMs) {
        CompletableFuture<Map<TopicIdPartition, FetchPartitionData>> done = new CompletableFuture<>();
        FetchParams params = new FetchParams(
                id,
                LeaderFixture.BROKER_EPOCH,
                waitMs,
                minBytes,
                maxBytes,
                id < 0 ? FetchIsolation.HIGH_WATERMARK : FetchIsolation.LOG_END,
                Optional.empty());
        SessionFetch fetch = new SessionFetch(
                next, context(), new LinkedHashMap<>(changed), List.copyOf(forgotten), arePlain, () -> {
                    fullReads++;
                    done.complete(Map.of());
                    return null;
                });
        next = next.nextIncremental();
        changed.clear();
        forgotten.clear();
        leader.replicas.fetchInSession(params, fetch, (requested, read) -> {
            Map<TopicIdPartition, FetchPartitionData> results = new LinkedHashMap<>();
            for (int i = 0; i < read.size(); i++) {
                results.put(requested.get(i).partition(), read.get(i));
            }
            done.complete(results);
        });
        return done;
    }

    /** As the handler does when a quota is exceeded. */
    void fetchWithheld() {
        fetch();
        leader.replicas.responseWithheld(next.sessionId());
    }

    void close() {
        next = next.nextCloseExisting();
        context();
    }

    private FetchContext context() {
        return leader.replicas
                .fetchSessions()
                .newContext(
                        VERSION,
                        next,
                        id >= 0,
                        changed,
                        forgotten,
                        leader.replicas.appliedMetadata().topicIdsToNames());
    }
}
