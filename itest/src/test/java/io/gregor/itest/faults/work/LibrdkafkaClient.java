package io.gregor.itest.faults.work;

import io.gregor.itest.Background;
import io.gregor.testkit.history.Sighting;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;

/** Owned by a worker's thread. Drives librdkafka in a process of {@code faults/librdkafka-client.py}. */
final class LibrdkafkaClient implements Client {
    private static final String PYTHON = System.getProperty("gregor.it.python", "/usr/bin/python3");
    private static final long CALL_LIMIT_MS = 15_000;

    private final Process process;
    private final PrintWriter commands;
    private final Map<Long, CompletableFuture<String>> calls = Collections.synchronizedMap(new HashMap<>());
    private long lastCall;

    LibrdkafkaClient(String name, Work work) {
        try {
            process = new ProcessBuilder(PYTHON, "faults/librdkafka-client.py", name)
                    .redirectError(
                            ProcessBuilder.Redirect.appendTo(work.logFile().toFile()))
                    .start();
        } catch (IOException fault) {
            throw new UncheckedIOException(fault);
        }
        commands = new PrintWriter(process.outputWriter());
        Background.run(() -> process.inputReader().lines().forEach(this::complete));
        work.testbed().clientSettings(true).forEach((key, value) -> begin("set", key, value));
    }

    static void requireInstalled() {
        String wayOut = "python=" + PYTHON
                + " cannot import confluent_kafka; install python3-confluent-kafka, or set -Dgregor.it.python";
        try {
            if (new ProcessBuilder(PYTHON, "-c", "import confluent_kafka")
                            .start()
                            .onExit()
                            .join()
                            .exitValue()
                    != 0) {
                throw new IllegalStateException(wayOut);
            }
        } catch (IOException missing) {
            throw new IllegalStateException(wayOut, missing);
        }
    }

    private CompletableFuture<String> begin(Object... words) {
        CompletableFuture<String> result = new CompletableFuture<>();
        calls.put(++lastCall, result);
        commands.println(Stream.of(words).map(String::valueOf).collect(Collectors.joining("\t", lastCall + "\t", "")));
        if (commands.checkError()) {
            throw new KafkaException("the process of librdkafka has ended");
        }
        return result;
    }

    private void complete(String line) {
        String[] words = line.split("\t", 3);
        CompletableFuture<String> result = calls.remove(Long.valueOf(words[0]));
        if (words[1].equals("ok")) {
            result.complete(words[2]);
        } else {
            result.completeExceptionally(new KafkaException(words[2]));
        }
    }

    private String call(Object... words) {
        return Work.await(begin(words), CALL_LIMIT_MS);
    }

    @Override
    public void startProducer(boolean isTransactional) {
        call("start_producer", isTransactional);
    }

    @Override
    public CompletableFuture<Long> send(TopicPartition partition, int record) {
        return begin("send", partition.topic(), partition.partition(), Topics.value(record))
                .thenApply(Long::valueOf);
    }

    @Override
    public void beginTransaction() {
        call("begin_transaction");
    }

    @Override
    public void sendOffsets(Map<TopicPartition, Long> offsets) {
        call("send_offsets", text(offsets));
    }

    @Override
    public void commitTransaction() {
        call("commit_transaction");
    }

    @Override
    public void abortTransaction() {
        call("abort_transaction");
    }

    @Override
    public boolean keepsEpoch() {
        return true;
    }

    @Override
    public void join(String group, IsolationLevel isolation) {
        call("join", Topics.SUBSCRIPTION, group, isolation);
    }

    @Override
    public Polled poll() {
        String[] words = call("poll").split(" ");
        List<Sighting> records = Stream.of(words)
                .skip(1)
                .map(word -> word.split(":", 3))
                .map(parts -> new Sighting(
                        Topics.RECORDS.get(Integer.parseInt(parts[0])),
                        Long.parseLong(parts[1]),
                        Topics.record(parts[2])))
                .toList();
        return new Polled(Boolean.parseBoolean(words[0]), records);
    }

    @Override
    public void commit(Map<TopicPartition, Long> offsets) {
        call("commit", text(offsets));
    }

    @Override
    public long committed(TopicPartition partition) {
        return Math.max(-1, Long.parseLong(call("committed", partition.partition())));
    }

    private static String text(Map<TopicPartition, Long> offsets) {
        return offsets.keySet().stream()
                .map(one -> one.partition() + ":" + offsets.get(one))
                .collect(Collectors.joining(" "));
    }

    @Override
    public void close() {
        commands.close();
        process.onExit().completeOnTimeout(process, 2, TimeUnit.SECONDS).join().destroyForcibly();
    }
}
