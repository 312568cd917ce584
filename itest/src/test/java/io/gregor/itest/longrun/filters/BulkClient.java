package io.gregor.itest.longrun.filters;

import io.gregor.itest.cluster.Waits;
import io.gregor.testkit.Commands;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.common.utils.Utils;

/** Writes full batches and reads whole topics with one library. A script takes and returns its lines in a file. Immutable. */
record BulkClient(Library library, String bootstrap, Path directory) {
    /** Writes lines of {@code TIMESTAMP KEY VALUE} in batches of about 1,000,000 bytes, and throws if one fails. */
    void write(String topic, int partition, List<String> lines) throws IOException {
        if (library != Library.JAVA) {
            script("write", topic, lines, partition);
            return;
        }
        try (var producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", bootstrap, "batch.size", 1_000_000, "linger.ms", 60_000),
                new StringSerializer(),
                new StringSerializer())) {
            var results = lines.stream()
                    .map(line -> line.split(" ", -1))
                    .map(words -> producer.send(
                            new ProducerRecord<>(topic, partition, Long.valueOf(words[0]), words[1], words[2])))
                    .toList();
            producer.flush();
            results.forEach(Waits::get);
        }
    }

    /** Only kafkajs: sends each line in one request, with a value for each partition. Returns each request's error. */
    List<String> spread(String topic, String... lines) throws IOException {
        return script("spread", topic, List.of(lines), 0);
    }

    /** Reads at least so many records from the start, as lines of {@code PARTITION OFFSET VALUE [HEADER]}. */
    List<String> read(String topic, int count) throws IOException {
        if (library != Library.JAVA) {
            return script("read", topic, List.of(), count);
        }
        List<String> lines = new ArrayList<>();
        try (var consumer = new KafkaConsumer<>(
                Map.of("bootstrap.servers", bootstrap, "auto.offset.reset", "earliest", "max.poll.records", count),
                new StringDeserializer(),
                new StringDeserializer())) {
            consumer.assign(consumer.partitionsFor(topic).stream()
                    .map(one -> new TopicPartition(topic, one.partition()))
                    .toList());
            Waits.soon().until(() -> {
                for (var record : consumer.poll(Duration.ofSeconds(1))) {
                    StringBuilder line =
                            new StringBuilder(record.partition() + " " + record.offset() + " " + record.value());
                    record.headers().forEach(header -> line.append(' ').append(Utils.utf8(header.value())));
                    lines.add(line.toString());
                }
                return lines.size() >= count;
            });
        }
        return lines;
    }

    private List<String> script(String command, String topic, List<String> lines, int number) throws IOException {
        boolean isNode = library == Library.KAFKAJS;
        Path script = directory.resolve(isNode ? "bulk.js" : "bulk.py");
        try (InputStream source = BulkClient.class.getResourceAsStream("/longrun/" + script.getFileName())) {
            Files.copy(source, script, StandardCopyOption.REPLACE_EXISTING);
        }
        Path file = Files.write(directory.resolve(library + ".txt"), lines);
        Path log = directory.resolve(library + ".log");
        ProcessBuilder process = new ProcessBuilder(
                isNode ? "node" : System.getProperty("gregor.it.python", "python3"),
                script.toString(),
                library.name(),
                bootstrap,
                command,
                topic,
                file.toString(),
                String.valueOf(number));
        if (Commands.run(process, log, Waits.LIMIT) != 0) {
            throw new IllegalStateException("library=" + library + " cannot " + command + "\n" + Commands.text(log));
        }
        return Files.readAllLines(file);
    }
}
