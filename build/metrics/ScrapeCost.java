import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;

/** The client of {@code scrape-cost}. Arguments: bootstrap address, URL, the node's pid, partitions, scrapes. */
public final class ScrapeCost {
    private static final String TOPIC = "orders";
    private static final int SCRAPES_A_LINE = 50;

    public static void main(String[] arguments) throws Exception {
        Map<String, Object> settings =
                Map.of("bootstrap.servers", arguments[0], "max.block.ms", 300_000, "default.api.timeout.ms", 300_000);
        Path threads = Path.of("/proc", arguments[2], "task");
        int partitions = Integer.parseInt(arguments[3]);
        int scrapes = Integer.parseInt(arguments[4]);
        try (Admin admin = Admin.create(settings);
                var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            admin.createTopics(List.of(new NewTopic(TOPIC, partitions, (short) 1))).all().get();
            List<Double> timesMs = new ArrayList<>();
            for (int scrape = 1; scrape <= scrapes; scrape++) {
                Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
                for (int partition = 0; partition < partitions; partition++) {
                    producer.send(new ProducerRecord<>(TOPIC, partition, "key", "v".repeat(partition % 97)));
                    long offset = (long) (Math.random() * scrape);
                    offsets.put(new TopicPartition(TOPIC, partition), new OffsetAndMetadata(offset));
                }
                producer.flush();
                admin.alterConsumerGroupOffsets("billing", offsets).all().get();
                Map<Path, Long> before = cpuNs(threads);
                byte[] gzip = scrape(arguments[1]);
                timesMs.add(cpuNs(threads).entrySet().stream()
                                .mapToLong(one -> one.getValue() - before.getOrDefault(one.getKey(), 0L))
                                .sum()
                        / 1e6);
                if (scrape == 1 || scrape % SCRAPES_A_LINE == 0 || scrape == scrapes) {
                    print(scrape, timesMs, gzip);
                    timesMs.clear();
                }
            }
        }
    }

    private static byte[] scrape(String url) throws IOException {
        URLConnection connection = URI.create(url).toURL().openConnection();
        connection.setRequestProperty("Accept", "application/openmetrics-text");
        connection.setRequestProperty("Accept-Encoding", "gzip");
        try (InputStream body = connection.getInputStream()) {
            return body.readAllBytes();
        }
    }

    private static Map<Path, Long> cpuNs(Path threads) throws IOException {
        Map<Path, Long> all = new HashMap<>();
        try (Stream<Path> listed = Files.list(threads)) {
            for (Path thread : listed.toList()) {
                try {
                    if (!Files.readString(thread.resolve("comm")).contains("CompilerThre")) {
                        all.put(thread, Long.valueOf(Files.readString(thread.resolve("schedstat")).split(" ")[0]));
                    }
                } catch (IOException ended) {
                    continue;
                }
            }
        }
        return all;
    }

    private static void print(int last, List<Double> timesMs, byte[] gzip) throws IOException {
        String text = new String(new GZIPInputStream(new ByteArrayInputStream(gzip)).readAllBytes());
        timesMs.sort(null);
        System.out.printf(
                "scrapes %d to %d: %.1f ms, %d series, %d bytes, %d with gzip%n",
                last - timesMs.size() + 1,
                last,
                timesMs.get(timesMs.size() / 2),
                text.lines().filter(line -> !line.startsWith("#")).count(),
                text.length(),
                gzip.length);
    }
}
