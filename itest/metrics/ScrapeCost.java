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
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;

/** The client of {@code scrape-cost}. Arguments: bootstrap address, URL, the node's pid, partitions. */
public final class ScrapeCost {
    private static final String TOPIC = "orders";
    private static final String GROUP = "billing";
    private static final Pattern SCRAPING = Pattern.compile("HTTP-Dispatcher|gregor-http|group-coordinat|VM Thread");
    private static final int WARM_UP = 500;
    private static final int SCRAPES = 40;

    private static String url;
    private static Path threads;

    private interface Work {
        void run() throws Exception;
    }

    public static void main(String[] arguments) throws Exception {
        Map<String, Object> settings =
                Map.of("bootstrap.servers", arguments[0], "max.block.ms", 300_000, "default.api.timeout.ms", 300_000);
        url = arguments[1];
        threads = Path.of("/proc", arguments[2], "task");
        int partitions = Integer.parseInt(arguments[3]);
        try (Admin admin = Admin.create(settings);
                var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            admin.createTopics(List.of(new NewTopic(TOPIC, partitions, (short) 1))).all().get();
            Work write = () -> {
                for (int partition = 0; partition < partitions; partition++) {
                    producer.send(new ProducerRecord<>(TOPIC, partition, "key", "v".repeat(partition % 97)));
                }
                producer.flush();
            };
            Work writeAndCommit = () -> {
                write.run();
                Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
                for (int partition = 0; partition < partitions; partition++) {
                    long offset = (long) (Math.random() * SCRAPES);
                    offsets.put(new TopicPartition(TOPIC, partition), new OffsetAndMetadata(offset));
                }
                admin.alterConsumerGroupOffsets(GROUP, offsets).all().get();
            };
            write.run();
            measure("the first scrape", 1, () -> {});
            measure("warming up", WARM_UP, () -> {});
            measure("without traffic", SCRAPES, () -> {});
            measure("every partition written", SCRAPES, write);
            measure("and committed by a group", SCRAPES, writeAndCommit);
        }
    }

    private static void measure(String name, int scrapes, Work between) throws Exception {
        List<Double> timesMs = new ArrayList<>();
        byte[] gzip = {};
        while (timesMs.size() < scrapes) {
            between.run();
            Map<Path, Long> before = cpuNs();
            gzip = scrape();
            long spentNs = cpuNs().entrySet().stream()
                    .mapToLong(one -> one.getValue() - before.getOrDefault(one.getKey(), 0L))
                    .sum();
            timesMs.add(spentNs / 1e6);
        }
        timesMs.sort(null);
        String text = new String(new GZIPInputStream(new ByteArrayInputStream(gzip)).readAllBytes());
        System.out.printf(
                "%-26s %6.1f ms, %d series, %d bytes, %d with gzip%n",
                name,
                timesMs.get(scrapes / 2),
                text.lines().filter(line -> !line.startsWith("#")).count(),
                text.length(),
                gzip.length);
    }

    private static byte[] scrape() throws IOException {
        URLConnection connection = URI.create(url).toURL().openConnection();
        connection.setRequestProperty("Accept", "application/openmetrics-text");
        connection.setRequestProperty("Accept-Encoding", "gzip");
        try (InputStream body = connection.getInputStream()) {
            return body.readAllBytes();
        }
    }

    private static Map<Path, Long> cpuNs() throws IOException {
        Map<Path, Long> all = new HashMap<>();
        try (Stream<Path> listed = Files.list(threads)) {
            for (Path thread : listed.toList()) {
                try {
                    if (SCRAPING.matcher(Files.readString(thread.resolve("comm"))).lookingAt()) {
                        all.put(thread, Long.valueOf(Files.readString(thread.resolve("schedstat")).split(" ")[0]));
                    }
                } catch (IOException ended) {
                    continue;
                }
            }
        }
        return all;
    }
}
