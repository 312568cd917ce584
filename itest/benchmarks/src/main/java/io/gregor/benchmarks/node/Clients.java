package io.gregor.benchmarks.node;

import io.gregor.benchmarks.cluster.Certificate;
import io.gregor.benchmarks.cluster.Cluster;
import io.gregor.benchmarks.cluster.Logins;
import io.gregor.benchmarks.cluster.Node;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** Kafka's own clients for a cluster. All settings that are not named here have their defaults. Immutable. */
record Clients(Cluster cluster, Transport transport) {
    /** The listener that they connect to. */
    enum Transport {
        DEFAULT,
        TLS,
        BORINGSSL;

        int port(Node node) {
            return switch (this) {
                case DEFAULT -> node.port();
                case TLS -> node.tlsPort();
                case BORINGSSL -> node.boringSslPort();
            };
        }
    }

    Clients(Cluster cluster) {
        this(cluster, Transport.DEFAULT);
    }

    KafkaProducer<byte[], byte[]> producer(int batchBytes, String compression) {
        return producer(
                Map.of("acks", "all", "linger.ms", 5, "batch.size", batchBytes, "compression.type", compression));
    }

    KafkaProducer<byte[], byte[]> producer(Map<String, Object> own) {
        Map<String, Object> settings = settings();
        settings.putAll(own);
        return new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer());
    }

    /** A consumer of all partitions, without a group. The short wait keeps a fetch at the log end from delaying a seek. */
    KafkaConsumer<byte[], byte[]> consumer(String topic) {
        Map<String, Object> settings = settings();
        settings.putAll(Map.of("fetch.max.wait.ms", 10, "auto.offset.reset", "none"));
        var consumer = new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer());
        consumer.assign(IntStream.range(0, Load.PARTITIONS)
                .mapToObj(index -> new TopicPartition(topic, index))
                .toList());
        return consumer;
    }

    /** It commits each second. */
    KafkaConsumer<byte[], byte[]> member(String group) {
        Map<String, Object> settings = settings();
        settings.putAll(Map.of("group.id", group, "auto.commit.interval.ms", 1_000));
        return new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer());
    }

    private Map<String, Object> settings() {
        Node node = cluster.node(1);
        Map<String, Object> settings = new HashMap<>(
                transport == Transport.DEFAULT ? Map.of() : new Certificate(cluster.options()).clientSettings());
        if (cluster.shape().hasLogins()) {
            settings.putAll(new Logins(cluster.options()).clientSettings(Logins.APPLICATION));
        }
        settings.put("bootstrap.servers", Node.HOST + ":" + transport.port(node));
        return settings;
    }
}
