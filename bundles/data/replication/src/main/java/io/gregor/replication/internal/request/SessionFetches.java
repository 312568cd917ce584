package io.gregor.replication.internal.request;

import io.gregor.internal.replication.Replicas.PartitionFetch;
import io.gregor.internal.replication.Replicas.SessionFetch;
import io.gregor.replication.internal.partition.BrokerContext;
import io.gregor.replication.internal.partition.Partitions;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.server.storage.log.FetchParams;
import org.apache.kafka.server.storage.log.FetchPartitionData;
import org.apache.kafka.storage.internals.log.LogReadResult;
import org.jspecify.annotations.Nullable;

/**
 * Serves incremental fetches, with work only for the partitions that have changed. Kafka's session cache stays in charge of
 * the protocol. A {@link SessionCopy} can be dropped and rebuilt at any time. A fetch takes it out of the map until it
 * responds, so it needs no lock. Shared: any thread.
 */
public final class SessionFetches {
    /** Beyond either limit, consumers do without copies. The copies of ended sessions count until they are dropped. */
    private static final int MAX_SESSIONS = 1_000;

    private static final int MAX_CONSUMED_PARTITIONS = 100_000;

    private static final long UNUSED_MS = 30_000;

    private final BrokerContext broker;
    private final Partitions partitions;
    private final FetchReader reader;
    private final Map<Integer, SessionCopy> sessions = new ConcurrentHashMap<>();

    public SessionFetches(BrokerContext broker, Partitions partitions, FetchReader reader) {
        this.broker = broker;
        this.partitions = partitions;
        this.reader = reader;
    }

    /** Completes the fetch or delays it. Returns an action that completes a delayed fetch early, otherwise null. */
    public @Nullable Runnable fetch(
            FetchParams params, SessionFetch fetch, BiConsumer<List<PartitionFetch>, List<FetchPartitionData>> done) {
        SessionCopy session = take(params, fetch);
        if (session == null || !begin(session, params, fetch)) {
            return fetch.readAll().get();
        }
        List<SessionPartition> active = session.active();
        active.forEach(partition -> partition.beforeRead(partitions, params.replicaId));
        List<PartitionFetch> requested = map(active, SessionPartition::fetch);
        List<LogReadResult> results = reader.read(params, requested, params.isFromFollower());
        for (int i = 0; i < results.size(); i++) {
            active.get(i).afterRead(results.get(i));
        }
        Consumer<List<FetchPartitionData>> respond = responses -> {
            putBack(fetch, session, active, responses);
            done.accept(requested, responses);
        };
        if (FetchReader.isRemote(results)) {
            return reader.readRemote(params, requested, results, respond);
        }
        if (FetchReader.isSettled(params, results)) {
            respond.accept(reader.responses(params, requested, results));
            return null;
        }
        return reader.delay(params, List.of(session), () -> map(session.active(), SessionPartition::position), () -> {
            List<SessionPartition> activeNow = session.active();
            List<PartitionFetch> requestedNow = map(activeNow, SessionPartition::fetch);
            List<FetchPartitionData> responses = reader.readAgain(params, requestedNow);
            putBack(fetch, session, activeNow, responses);
            done.accept(requestedNow, responses);
        });
    }

    /** Null if a consumer must do without a copy. */
    private @Nullable SessionCopy take(FetchParams params, SessionFetch fetch) {
        SessionCopy session = sessions.remove(fetch.metadata().sessionId());
        if (session != null) {
            if ((params.isFromFollower() || mayWatch(fetch.changed().keySet())) && session.update(params, fetch)) {
                return session;
            }
            session.close();
        }
        if (params.isFromFollower()) {
            FollowerSession created = new FollowerSession(broker, reader, params, fetch);
            drop(created::supersedes);
            return created;
        }
        List<TopicIdPartition> all = new ArrayList<>();
        fetch.context().foreachPartition((partition, request) -> all.add(partition));
        return sessions.size() < MAX_SESSIONS && mayWatch(all)
                ? new ConsumerSession(broker, partitions, reader, params, fetch)
                : null;
    }

    /** Whether these partitions of a consumer are on this broker, and within the limit. */
    private boolean mayWatch(Collection<TopicIdPartition> more) {
        for (TopicIdPartition partition : more) {
            if (partitions.online(partition.topicPartition()) == null) {
                return false;
            }
        }
        return broker.purgatories().highWatermarkWatchers().size() + more.size() <= MAX_CONSUMED_PARTITIONS;
    }

    /** Puts the copy back if the fetch does without it, or an authorizer throws. */
    private boolean begin(SessionCopy session, FetchParams params, SessionFetch fetch) {
        boolean hasBegun = false;
        try {
            hasBegun = session.beginFetch(params, fetch);
            return hasBegun;
        } finally {
            if (!hasBegun) {
                putBack(fetch, session, List.of(), List.of());
            }
        }
    }

    private void putBack(
            SessionFetch fetch, SessionCopy session, List<SessionPartition> read, List<FetchPartitionData> responses) {
        for (int i = 0; i < read.size(); i++) {
            session.sent(read.get(i), responses.get(i));
        }
        SessionCopy replaced = sessions.put(fetch.metadata().sessionId(), session);
        if (replaced != null) {
            replaced.close();
        }
    }

    /** Drops a copy that takes a withheld response for sent. Kafka's session does not, and the next copy has its order. */
    public void withheld(int sessionId) {
        SessionCopy session = sessions.remove(sessionId);
        if (session != null) {
            session.close();
        }
    }

    /** Drops the copies of sessions that have ended, which Kafka's cache does not report. */
    public void dropUnused() {
        drop(session -> session.isUnusedFor(UNUSED_MS));
    }

    private void drop(Predicate<SessionCopy> hasEnded) {
        sessions.forEach((id, session) -> {
            if (hasEnded.test(session) && sessions.remove(id, session)) {
                session.close();
            }
        });
    }

    /** A stream costs more than the usual one or two elements. */
    private static <T> List<T> map(List<SessionPartition> partitions, Function<SessionPartition, T> part) {
        List<T> parts = new ArrayList<>(partitions.size());
        for (SessionPartition partition : partitions) {
            parts.add(part.apply(partition));
        }
        return parts;
    }
}
