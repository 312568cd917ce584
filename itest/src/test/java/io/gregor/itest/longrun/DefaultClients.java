package io.gregor.itest.longrun;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.itest.Background;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Owned by the test thread. A producer and a group consumer of each library. Their settings are the defaults, except that
 * a new group starts at the earliest offset.
 */
final class DefaultClients implements AutoCloseable {
    static final List<String> LIBRARIES = List.of("java", "librdkafka", "kafkajs");

    private static final String PYTHON = System.getProperty("gregor.it.python", "python3");
    private static final int RECORDS_OF_PROGRESS = 50;

    private final String bootstrap;
    private final Path directory;
    private final Pace pace = new Pace();
    private final Map<Tally, CompletableFuture<?>> running = new LinkedHashMap<>();
    private final List<Process> processes = new ArrayList<>();

    DefaultClients(String bootstrap, Path directory) {
        this.bootstrap = bootstrap;
        this.directory = directory;
    }

    static void assertInstalled() throws InterruptedException {
        assertRuns(
                "install python3-confluent-kafka, or set -Dgregor.it.python", PYTHON, "-c", "import confluent_kafka");
        assertRuns("install Node.js and kafkajs, and set NODE_PATH", "node", "-e", "require('kafkajs')");
    }

    private static void assertRuns(String wayOut, String... command) throws InterruptedException {
        String message = "command=" + List.of(command) + " fails; " + wayOut;
        try {
            assertThat(new ProcessBuilder(command).start().waitFor())
                    .withFailMessage(message)
                    .isZero();
        } catch (IOException missing) {
            throw new AssertionError(message, missing);
        }
    }

    void start() throws IOException {
        Tally tally = new Tally("java");
        running.put(
                tally,
                CompletableFuture.anyOf(Background.run(() -> produce(tally)), Background.run(() -> consume(tally))));
        startScript(new Tally("librdkafka"), PYTHON, "librdkafka-clients.py");
        startScript(new Tally("kafkajs"), "node", "kafkajs-clients.js");
    }

    Set<Tally> tallies() {
        return running.keySet();
    }

    /** Waits until each library has written more records, and has read them and all earlier ones. */
    void awaitProgress() {
        running.forEach((tally, clients) -> {
            int end = tally.end() + RECORDS_OF_PROGRESS;
            Patience.until("all acknowledged records are read")
                    .until(
                            () -> {
                                // Throws if a client has ended.
                                clients.getNow(null);
                                return tally;
                            },
                            now -> now.isSettledUpTo(end));
        });
    }

    /** Reads the library's topic again, and returns the acknowledged records that it lacks. */
    BitSet lost(Tally tally) {
        int end = tally.end();
        Patience.until("all acknowledged records are read").until(() -> tally.isSettledUpTo(end));
        BitSet stored = new BitSet();
        try (var consumer = consumer("final")) {
            consumer.assign(consumer.partitionsFor(tally.library()).stream()
                    .map(one -> new TopicPartition(one.topic(), one.partition()))
                    .toList());
            Map<TopicPartition, Long> ends = consumer.endOffsets(consumer.assignment());
            Patience.until("a new consumer reaches " + ends).until(() -> {
                consumer.poll(Duration.ofSeconds(1)).forEach(record -> stored.set(Integer.parseInt(record.key())));
                return ends.keySet().stream()
                        .allMatch(partition -> consumer.position(partition) >= ends.get(partition));
            });
        }
        return tally.missingFrom(stored, end);
    }

    private void produce(Tally tally) {
        Map<String, Object> settings = Map.of("bootstrap.servers", bootstrap);
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            for (int next = 0; pace.awaitTurn(20); next++) {
                int number = next;
                producer.send(
                        new ProducerRecord<>(tally.library(), String.valueOf(number), "x".repeat(100)),
                        (metadata, error) -> {
                            if (error == null) {
                                tally.acknowledged(number);
                            } else {
                                tally.failed(number, error.toString());
                            }
                        });
            }
        }
    }

    private void consume(Tally tally) {
        try (var consumer = consumer(tally.library())) {
            consumer.subscribe(List.of(tally.library()));
            while (pace.awaitTurn(20)) {
                try {
                    consumer.poll(Duration.ofMillis(500)).forEach(record -> tally.read(Integer.parseInt(record.key())));
                } catch (KafkaException error) {
                    tally.error(error.toString());
                }
            }
        }
    }

    private KafkaConsumer<String, String> consumer(String group) {
        Map<String, Object> settings =
                Map.of("bootstrap.servers", bootstrap, "group.id", group, "auto.offset.reset", "earliest");
        return new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
    }

    private void startScript(Tally tally, String interpreter, String name) throws IOException {
        Path script = directory.resolve(name);
        Path log = directory.resolve(tally.library() + ".log");
        try (InputStream source = DefaultClients.class.getResourceAsStream("/longrun/" + name)) {
            Files.copy(source, script);
        }
        Process process = new ProcessBuilder(interpreter, script.toString(), bootstrap, tally.library())
                .redirectError(log.toFile())
                .start();
        processes.add(process);
        running.put(tally, Background.run(() -> {
            process.inputReader().lines().forEach(tally::accept);
            throw new IllegalStateException("script=" + name + " ended; see " + log);
        }));
    }

    @Override
    public void close() {
        pace.stop();
        processes.forEach(Process::destroyForcibly);
    }
}
