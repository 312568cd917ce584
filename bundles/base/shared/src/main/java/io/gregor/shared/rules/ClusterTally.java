package io.gregor.shared.rules;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.gregor.api.cluster.ClusterMetadata;
import io.gregor.api.cluster.ClusterState;
import io.gregor.shared.rules.Tally.Row;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.utils.internals.KafkaThread;

/**
 * A {@link Tally} of all brokers. Each puts its leading rows into a state of the cluster when they have changed. A single
 * broker stores nothing. Shared: any thread; its own thread ticks and publishes.
 */
public final class ClusterTally implements AutoCloseable {
    private static final long TICK_MS = 2_000;
    private static final long READ_LIMIT_S = 10;
    private static final int SHARED_ROWS = 200;

    private final ObjectMapper json = new ObjectMapper();
    private final String name;
    private final Tally own;
    private final ClusterState state;
    private final ClusterMetadata metadata;
    private final ScheduledExecutorService thread;

    /** Yields what the state has of this node; nothing at first, and after a failure. */
    private CompletableFuture<String> published = CompletableFuture.completedFuture("");

    public ClusterTally(String name, int columns, ClusterState state, ClusterMetadata metadata) {
        this.name = name;
        this.own = new Tally(columns, System::currentTimeMillis);
        this.state = state;
        this.metadata = metadata;
        thread = Executors.newSingleThreadScheduledExecutor(
                work -> KafkaThread.daemon("gregor-" + name + "-tally", work));
        var unused = thread.scheduleWithFixedDelay(this::tick, TICK_MS, TICK_MS, TimeUnit.MILLISECONDS);
    }

    public Tally own() {
        return own;
    }

    private void tick() {
        own.tick();
        if (published.isDone() && !others().isEmpty()) {
            String rows = json.valueToTree(ranked(own.rows())
                            .limit(SHARED_ROWS)
                            .map(ClusterTally::cells)
                            .toList())
                    .toString();
            if (!rows.equals(published.join())) {
                published = state.put(name, Integer.toString(metadata.nodeId()), rows)
                        .handle((stored, fault) -> fault == null ? rows : "")
                        .toCompletableFuture();
            }
        }
    }

    /** Lists, because the engine's Jackson would keep a plugin's classes in its caches. */
    private static List<Object> cells(Row row) {
        return List.of(
                row.who().subject(),
                row.who().principal(),
                row.who().clientId(),
                row.counts(),
                row.perSecond(),
                row.example(),
                row.exampleAtMs());
    }

    private static Row parse(JsonNode cells) {
        return new Row(
                new Tally.Who(
                        cells.path(0).asText(),
                        cells.path(1).asText(),
                        cells.path(2).asText()),
                cells.path(3).valueStream().map(JsonNode::asLong).toList(),
                cells.path(4).valueStream().map(JsonNode::asLong).toList(),
                cells.path(5).asText(),
                cells.path(6).asLong());
    }

    private List<Integer> others() {
        return metadata.brokers().stream()
                .filter(one -> !one.isFenced() && one.id() != metadata.nodeId())
                .map(ClusterMetadata.Broker::id)
                .toList();
    }

    private static Stream<Row> ranked(Collection<Row> rows) {
        return rows.stream()
                .sorted(Comparator.comparing((Row row) -> row.perSecond().get(0))
                        .thenComparing(row -> row.counts().get(0))
                        .reversed());
    }

    /** The sums, highest in the first column first. Blocks for a moment; {@code notes} learns what is missing. */
    public List<Row> rows(Consumer<String> notes) {
        Map<Tally.Who, Row> all = new HashMap<>();
        own.rows().forEach(row -> all.put(row.who(), row));
        try {
            for (int broker : others()) {
                Map<String, String> stored = state.read(name)
                        .toCompletableFuture()
                        .copy()
                        .orTimeout(READ_LIMIT_S, TimeUnit.SECONDS)
                        .join();
                json.readTree(stored.getOrDefault(Integer.toString(broker), "[]"))
                        .valueStream()
                        .map(ClusterTally::parse)
                        .filter(row -> row.counts().size() == own.columns()
                                && row.perSecond().size() == own.columns())
                        .forEach(row -> all.merge(row.who(), row, Row::plus));
            }
        } catch (JsonProcessingException | RuntimeException fault) {
            notes.accept("counts of other brokers are missing: topic=__gregor_state_" + name + " cannot be read");
        }
        return ranked(all.values()).toList();
    }

    /** One column of {@link #rows} by subject. */
    public Map<String, Long> sums(int column, Consumer<String> notes) {
        return rows(notes).stream()
                .collect(Collectors.toMap(
                        row -> row.who().subject(), row -> row.counts().get(column), Long::sum));
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
