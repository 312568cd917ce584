package io.gregor.contracts;

import io.gregor.api.cluster.ClusterMetadata;
import io.gregor.api.cluster.Topics;
import io.gregor.api.schemas.BadRecordException;
import io.gregor.api.schemas.TypedBatch;
import io.gregor.rules.CopiedRecord;
import io.gregor.rules.Outcomes.Failing;
import io.gregor.rules.RecentRecords;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.utils.internals.KafkaThread;

/**
 * Finds out whether a topic's newest records break its present contract. If they do, the contract refuses what producers
 * used to write. If they pass, the refused records are of a kind that the topic has never had, and may be a stranger's. It
 * reads them on a thread of its own, once for each run of failures. Shared: any thread.
 */
final class BrokenPast implements AutoCloseable {
    private static final int NEWEST = 20;

    private final Contracts contracts;
    private final ClusterMetadata metadata;
    private final Topics topics;
    private final Map<Failing<String>, CompletableFuture<Boolean>> trials = new ConcurrentHashMap<>();
    private final ExecutorService thread = new ThreadPoolExecutor(
            0,
            1,
            10,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            work -> KafkaThread.daemon("gregor-contracts-past", work));

    BrokenPast(Contracts contracts, ClusterMetadata metadata, Topics topics) {
        this.contracts = contracts;
        this.metadata = metadata;
        this.topics = topics;
    }

    /** Forgets the other runs of failures, and skips their trials if those have not begun. */
    void retain(List<Failing<String>> failing) {
        trials.forEach((run, trial) -> {
            if (!failing.contains(run) && trials.remove(run, trial)) {
                trial.cancel(false);
            }
        });
    }

    /** False until the records are checked. A trial that has failed, as for want of a schema, is repeated. */
    boolean breaks(Failing<String> topic, Contract contract) {
        if (contract.readsPrincipal()) {
            return false;
        }
        CompletableFuture<Boolean> trial = trials.compute(
                topic,
                (same, last) -> last == null || last.isCompletedExceptionally()
                        ? CompletableFuture.supplyAsync(() -> tryOn(topic.subject(), contract), thread)
                        : last);
        return trial.exceptionally(fault -> false).getNow(false);
    }

    boolean tryOn(String topic, Contract contract) {
        List<CopiedRecord> all = recent(topic).copies().stream()
                .filter(record -> record.value() != null)
                .toList();
        List<CopiedRecord> newest = all.subList(Math.max(0, all.size() - NEWEST), all.size());
        TypedBatch batch = contracts.typed.open(contract.reading(), topic, null, newest);
        batch.ready().toCompletableFuture().join();
        return !newest.isEmpty() && newest.stream().allMatch(record -> isBad(batch, record));
    }

    private RecentRecords recent(String topic) {
        try {
            RecentRecords recent = RecentRecords.stored(metadata.topic(topic).orElseThrow(), topics);
            if (recent.all().isEmpty() && recent.caveat().isPresent()) {
                throw new IllegalStateException(recent.caveat().orElseThrow());
            }
            return recent;
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(stopping);
        }
    }

    private static boolean isBad(TypedBatch batch, CopiedRecord record) {
        try {
            batch.typed(record).check();
            return false;
        } catch (BadRecordException violation) {
            return true;
        }
    }

    @Override
    public void close() {
        retain(List.of());
        thread.shutdown();
    }
}
