import java.time.Duration;
import java.util.Map;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.kstream.Grouped;
import org.apache.kafka.streams.kstream.TimeWindows;

/** The Streams application of {@code .ci/guardrails}. It takes a broker's address and a folder for its state. */
public final class LineCounts {
    /** Longer than the recommended retention allows. */
    private static final Duration WINDOW = Duration.ofDays(90);

    private LineCounts() {}

    public static void main(String[] arguments) {
        StreamsBuilder topology = new StreamsBuilder();
        var lines = topology.<String, String>stream("lines").groupBy((key, line) -> "all", Grouped.as("lines"));
        lines.count().toStream().mapValues(count -> count.toString()).to("counts");
        lines.windowedBy(TimeWindows.ofSizeWithNoGrace(WINDOW)).count();

        KafkaStreams streams = new KafkaStreams(topology.build(), new StreamsConfig(Map.of(
                "bootstrap.servers", arguments[0],
                "state.dir", arguments[1],
                "application.id", "line-counts",
                "processing.guarantee", "exactly_once_v2",
                "default.key.serde", Serdes.StringSerde.class,
                "default.value.serde", Serdes.StringSerde.class,
                "repartition.purge.interval.ms", 1,
                "transaction.timeout.ms", 60_000,
                "session.timeout.ms", 15_000)));
        Runtime.getRuntime().addShutdownHook(new Thread(streams::close));
        streams.start();
    }
}
