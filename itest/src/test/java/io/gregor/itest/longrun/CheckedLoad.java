package io.gregor.itest.longrun;

import io.gregor.itest.Background;
import io.gregor.testkit.history.Columns;
import io.gregor.testkit.history.Findings;
import io.gregor.testkit.history.History;
import io.gregor.testkit.history.Sighting;
import io.gregor.testkit.history.Verdict;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.awaitility.core.ConditionFactory;

/**
 * Shared: the test thread starts and awaits the clients, whose threads report to it. The producers and consumers of the
 * kill loop. Every wait fails as soon as one of them has found a violation.
 */
final class CheckedLoad implements AutoCloseable {
    static final String TOPIC = "checked";
    static final List<TopicPartition> PARTITIONS = IntStream.range(0, 3)
            .mapToObj(index -> new TopicPartition(TOPIC, index))
            .toList();

    /** Shorter than a broker session, so that kills leave transactions whose outcome is unknown. */
    private static final int IMPATIENT_MS = 2_000;

    private final String bootstrap;
    private final Columns columns;
    private final History history;
    private final Pace pace = new Pace();
    private final Map<String, CheckedProducer> producers = new LinkedHashMap<>();
    private final Map<String, CheckedConsumer> consumers = new LinkedHashMap<>();
    private final List<CompletableFuture<Void>> producerThreads = new ArrayList<>();
    private final Map<String, Integer> transactionErrors = new ConcurrentHashMap<>();
    private final CompletableFuture<Throwable> failure = new CompletableFuture<>();
    private volatile boolean isClosed;

    CheckedLoad(String bootstrap, Path directory) {
        this.bootstrap = bootstrap;
        columns = new Columns(directory.resolve("history"));
        Findings findings = new Findings((check, evidence) -> fail(new AssertionError(check + ": " + evidence)));
        history = new History(columns, findings, System::currentTimeMillis);
    }

    void start(Random random) {
        startProducer("idempotent", random, CheckedProducer::writeRecords);
        startProducer("transactional", random, CheckedProducer::writeTransactions);
        startProducer("impatient", random, producer -> producer.writeTransactions(IMPATIENT_MS));
        for (IsolationLevel isolation : IsolationLevel.values()) {
            String name = "live-" + isolation;
            startConsumer(name, isolation, history.reader(name, name, isolation)::read);
        }
    }

    private void startProducer(String name, Random random, Consumer<CheckedProducer> work) {
        CheckedProducer producer = new CheckedProducer(name, this, random.nextLong());
        producers.put(name, producer);
        producerThreads.add(watch(Background.run(() -> work.accept(producer))));
    }

    private void startConsumer(String name, IsolationLevel isolation, Consumer<Sighting> check) {
        CheckedConsumer consumer = new CheckedConsumer(name, this, isolation, check);
        consumers.put(name, consumer);
        watch(Background.run(consumer::read));
    }

    /** Writes at full speed for a while, and runs the kill when records are in flight. Returns how many were. */
    int duringBurst(Duration length, Runnable kill) {
        pace.burst(true);
        int inFlight = until("records are in flight")
                .pollDelay(length)
                .pollInterval(Duration.ofMillis(1))
                .until(
                        () -> producers.values().stream()
                                .mapToInt(CheckedProducer::inFlight)
                                .sum(),
                        records -> records > 1);
        kill.run();
        pace.burst(false);
        return inFlight;
    }

    /** The number of committed writes of each producer. */
    Map<String, Long> commits() {
        Map<String, Long> commits = new LinkedHashMap<>();
        producers.forEach((name, producer) -> commits.put(name, producer.commits()));
        return commits;
    }

    void awaitCommitsAfter(Map<String, Long> earlier) {
        producers.forEach((name, producer) ->
                until("producer=" + name + " commits").until(() -> producer.commits() > earlier.get(name)));
    }

    void awaitConsumers(Map<TopicPartition, Long> offsets) {
        consumers.forEach((name, consumer) ->
                until("consumer=" + name + " reaches " + offsets).until(() -> consumer.hasReached(offsets)));
    }

    void stopProducers() {
        pace.stop();
        until("the producers stop").until(() -> producerThreads.stream().allMatch(CompletableFuture::isDone));
    }

    /** Reads everything again with new consumers, and checks that neither they nor the old ones miss a record. */
    void assertComplete(Map<TopicPartition, Long> highWatermarks) {
        Verdict verdict = new Verdict(history);
        PARTITIONS.forEach(verdict::seal);
        startConsumer("last-stored", IsolationLevel.READ_UNCOMMITTED, verdict::stored);
        startConsumer("last-visible", IsolationLevel.READ_COMMITTED, verdict::visible);
        awaitConsumers(highWatermarks);
        verdict.conclude();
        PARTITIONS.forEach(verdict::checkDelivered);
        assertNoFailure();
    }

    String summary() {
        return history.counts() + " transactionErrors=" + transactionErrors;
    }

    private ConditionFactory until(String event) {
        return Patience.until(event).failFast(this::assertNoFailure);
    }

    private void assertNoFailure() {
        if (failure.isDone()) {
            throw new AssertionError(failure.join());
        }
    }

    Map<String, Object> settings(String clientId) {
        return new HashMap<>(Map.of(
                "bootstrap.servers",
                bootstrap,
                "client.id",
                clientId,
                "enable.metrics.push",
                false,
                "metric.reporters",
                ""));
    }

    History history() {
        return history;
    }

    Pace pace() {
        return pace;
    }

    /** Fails the run if this work fails. */
    CompletableFuture<Void> watch(CompletableFuture<Void> work) {
        return work.exceptionally(error -> {
            fail(error);
            return null;
        });
    }

    private void fail(Throwable error) {
        failure.complete(error);
    }

    /** Counts the error that made a transactional producer give up, and prints it unless it is a timeout. */
    void gaveUp(String producer, KafkaException error) {
        transactionErrors.merge(error.getClass().getSimpleName(), 1, Integer::sum);
        if (!(error instanceof TimeoutException)) {
            System.out.println(
                    "producer=" + producer + " starts again after error=" + error + " cause=" + error.getCause());
        }
    }

    boolean isClosed() {
        return isClosed;
    }

    @Override
    public void close() {
        isClosed = true;
        pace.stop();
        columns.close();
    }
}
