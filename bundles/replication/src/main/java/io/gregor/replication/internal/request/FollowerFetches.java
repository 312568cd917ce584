package io.gregor.replication.internal.request;

import io.gregor.internal.replication.Replicas.PartitionFetch;
import io.gregor.internal.replication.Replicas.SessionFetch;
import io.gregor.replication.internal.partition.BrokerContext;
import io.gregor.replication.internal.partition.Partitions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.apache.kafka.server.storage.log.FetchParams;
import org.apache.kafka.server.storage.log.FetchPartitionData;
import org.apache.kafka.storage.internals.log.LogReadResult;
import org.jspecify.annotations.Nullable;

/**
 * Serves the incremental fetches of followers, with work only for the partitions that have changed. Kafka's session
 * cache stays in charge of the protocol. A {@link FollowerSession} is a copy that can be dropped and rebuilt at any
 * time. A fetch takes it out of the map until it responds, so it needs no lock. Shared: any thread.
 */
public final class FollowerFetches {
    private static final long UNUSED_MS = 30_000;

    private final BrokerContext broker;
    private final Partitions partitions;
    private final FetchReader reader;
    private final Map<Integer, FollowerSession> sessions = new ConcurrentHashMap<>();

    public FollowerFetches(BrokerContext broker, Partitions partitions, FetchReader reader) {
        this.broker = broker;
        this.partitions = partitions;
        this.reader = reader;
    }

    /** Completes the fetch or delays it. Returns an action that completes a delayed fetch early, otherwise null. */
    public @Nullable Runnable fetch(
            FetchParams params, SessionFetch fetch, BiConsumer<List<PartitionFetch>, List<FetchPartitionData>> done) {
        FollowerSession session = take(params, fetch);
        session.beginFetch();
        List<SessionPartition> active = session.active();
        active.forEach(partition -> partition.beforeRead(partitions, params.replicaId));
        List<PartitionFetch> requested = map(active, SessionPartition::fetch);
        List<LogReadResult> results = reader.read(params, requested, true);
        for (int i = 0; i < results.size(); i++) {
            active.get(i).afterRead(results.get(i));
        }
        if (FetchReader.isSettled(params, results)) {
            List<FetchPartitionData> responses = reader.responses(params, requested, results);
            putBack(fetch, session, active, responses);
            done.accept(requested, responses);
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

    private FollowerSession take(FetchParams params, SessionFetch fetch) {
        FollowerSession session = sessions.remove(fetch.metadata().sessionId());
        if (session != null) {
            if (session.update(params, fetch)) {
                return session;
            }
            session.close();
        }
        FollowerSession created = new FollowerSession(broker, reader, params, fetch);
        drop(created::supersedes);
        return created;
    }

    private void putBack(
            SessionFetch fetch,
            FollowerSession session,
            List<SessionPartition> read,
            List<FetchPartitionData> responses) {
        for (int i = 0; i < read.size(); i++) {
            session.sent(read.get(i), responses.get(i));
        }
        FollowerSession replaced = sessions.put(fetch.metadata().sessionId(), session);
        if (replaced != null) {
            replaced.close();
        }
    }

    /** Drops the copies of sessions that have ended, which Kafka's cache does not report. */
    public void dropUnused() {
        drop(session -> session.isUnusedFor(UNUSED_MS));
    }

    private void drop(Predicate<FollowerSession> hasEnded) {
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
