import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.json.JsonConverter;

/** One user's consumer, which reads as a sink connector does. Owned by the main thread. */
final class Reader implements AutoCloseable {
    private static final JsonConverter KEYS = converter(true);
    private static final JsonConverter VALUES = converter(false);

    private final String user;
    private final KafkaConsumer<byte[], byte[]> consumer;
    private final List<ConsumerRecord<byte[], byte[]>> records = new ArrayList<>();

    private Reader(String user, Map<String, Object> login, Map<String, Object> more) {
        this.user = user;
        Map<String, Object> settings = new HashMap<>(login);
        settings.putAll(more);
        settings.put("auto.offset.reset", "earliest");
        consumer = new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer());
    }

    static Reader inGroup(String user, Map<String, Object> login) {
        Reader reader = new Reader(user, login, Map.of("group.id", user));
        reader.consumer.subscribe(List.of(Pipeline.TOPIC));
        return reader;
    }

    static Reader alone(String user, Map<String, Object> login) {
        Reader reader = new Reader(user, login, Map.of());
        reader.consumer.assign(List.of(new TopicPartition(Pipeline.TOPIC, 0)));
        return reader;
    }

    private static JsonConverter converter(boolean isKey) {
        JsonConverter converter = new JsonConverter();
        converter.configure(Map.of(), isKey);
        return converter;
    }

    List<ConsumerRecord<byte[], byte[]>> records() {
        return List.copyOf(records);
    }

    /** Reads until it has this many records in all, or gets an error, which it returns. */
    Optional<KafkaException> readUpTo(int count, Runnable whileIdle) {
        long endNs = System.nanoTime() + Checks.LIMIT.toNanos();
        try {
            while (records.size() < count) {
                Checks.require(System.nanoTime() - endNs < 0, user + " has records=" + records.size() + " of " + count);
                int before = records.size();
                consumer.poll(Duration.ofSeconds(1)).forEach(records::add);
                if (records.size() == before) {
                    whileIdle.run();
                }
            }
            return Optional.empty();
        } catch (KafkaException error) {
            return Optional.of(error);
        }
    }

    @Override
    public void close() {
        consumer.close();
    }

    static Struct key(ConsumerRecord<byte[], byte[]> record) {
        return (Struct) KEYS.toConnectData(record.topic(), record.key()).value();
    }

    /** Null for a tombstone. */
    static Struct value(ConsumerRecord<byte[], byte[]> record) {
        return (Struct) VALUES.toConnectData(record.topic(), record.value()).value();
    }

    static byte[] bytes(Struct value) {
        return VALUES.fromConnectData(Pipeline.TOPIC, value.schema(), value);
    }

    /** A row with the types that {@link Table} gives its columns; null for none. */
    static Map<String, Object> row(Struct state) {
        if (state == null) {
            return null;
        }
        Map<String, Object> row = new TreeMap<>();
        for (Field field : state.schema().fields()) {
            Object value = state.get(field);
            row.put(field.name(), value == null ? null : column(String.valueOf(field.schema().name()), value));
        }
        return row;
    }

    private static Object column(String type, Object value) {
        return switch (type) {
            case "io.debezium.data.VariableScaleDecimal" ->
                new BigDecimal(new BigInteger(((Struct) value).getBytes("value")), ((Struct) value).getInt32("scale"));
            case "io.debezium.time.Date" -> LocalDate.ofEpochDay((Integer) value);
            case "io.debezium.time.MicroTimestamp" ->
                LocalDateTime.ofInstant(Instant.EPOCH.plus((Long) value, ChronoUnit.MICROS), ZoneOffset.UTC);
            case "io.debezium.time.ZonedTimestamp" -> Instant.parse((String) value);
            default -> value;
        };
    }
}
