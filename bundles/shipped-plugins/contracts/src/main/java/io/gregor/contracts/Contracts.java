package io.gregor.contracts;

import static java.util.Objects.requireNonNull;

import com.google.common.cache.CacheBuilder;
import io.gregor.api.NodeSettings;
import io.gregor.api.cluster.ClusterMetadata;
import io.gregor.api.cluster.ClusterState;
import io.gregor.api.metrics.PluginMetrics;
import io.gregor.contracts.format.CompiledSchema;
import io.gregor.contracts.registry.RegistryClient;
import io.gregor.contracts.registry.RegistryConfig;
import io.gregor.contracts.registry.SchemaCache;
import io.gregor.contracts.registry.SchemaId;
import io.gregor.rules.ClusterTally;
import io.gregor.rules.Tally;
import io.gregor.rules.Words;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.internals.KafkaThread;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;

/** What the filter and the commands share: compiled contracts, the registry and the counts. Shared: any thread. */
@Component(service = Contracts.class, immediate = true)
public final class Contracts implements AutoCloseable {
    /** The columns of the tally. A record is unchecked if {@code observe} would have had to hold it up. */
    enum Verdict {
        VIOLATING,
        PASSED,
        UNCHECKED
    }

    private static final int THREADS = 2;
    private static final int KEPT_CONTRACTS = 100;

    private final ThreadPoolExecutor compiler = new ThreadPoolExecutor(
            THREADS,
            THREADS,
            10,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            work -> KafkaThread.daemon("gregor-contracts", work));

    /** The node passes one object for as long as a topic's settings stay the same. */
    private final Map<AbstractConfig, CompletableFuture<Contract>> ofTopics = CacheBuilder.newBuilder()
            .weakKeys()
            .<AbstractConfig, CompletableFuture<Contract>>build()
            .asMap();

    private final Map<Map<String, ?>, CompletableFuture<Contract>> byValues = CacheBuilder.newBuilder()
            .maximumSize(KEPT_CONTRACTS)
            .<Map<String, ?>, CompletableFuture<Contract>>build()
            .asMap();
    private final AtomicReference<Registry> registry = new AtomicReference<>();
    private final PluginMetrics.Counter records;
    private final ClusterTally<Verdict> tally;

    private record Registry(String url, RegistryClient client, SchemaCache schemas) {}

    @Activate
    public Contracts(
            @Reference NodeSettings node,
            @Reference PluginMetrics metrics,
            @Reference ClusterState state,
            @Reference ClusterMetadata metadata) {
        compiler.allowCoreThreadTimeOut(true);
        node.own(RegistryConfig.PREFIX, RegistryConfig.definition(), values -> {
            RegistryConfig config = RegistryConfig.of(values);
            return () -> use(config);
        });
        records = metrics.counter("contract_records", "topic", "verdict");
        tally = new ClusterTally<>(ContractKeys.FILTER, Verdict.class, state, metadata);
        // Loading the libraries takes seconds, which the first check of a setting or a record should not wait for.
        var unused =
                compiled(new AbstractConfig(ContractKeys.DEFINITION, Map.of(ContractKeys.RULES, "value.a > 0"), false));
    }

    /** A new password keeps the known schemas. */
    private void use(RegistryConfig config) {
        Registry last = registry.get();
        SchemaCache schemas = last != null && last.url().equals(config.url())
                ? last.schemas()
                : new SchemaCache(id -> client().find(id), Time.SYSTEM::hiResClockMs);
        registry.set(new Registry(config.url(), new RegistryClient(config, compiler), schemas));
    }

    /** Does not block. Fails with an IllegalArgumentException for the user. */
    CompletableFuture<Contract> compiled(AbstractConfig settings) {
        CompletableFuture<Contract> known = ofTopics.get(settings);
        return known != null
                ? known
                : ofTopics.computeIfAbsent(
                        settings,
                        first -> byValues.computeIfAbsent(
                                settings.originalsWithPrefix(ContractKeys.PREFIX).entrySet().stream()
                                        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue)),
                                values -> CompletableFuture.supplyAsync(() -> Contract.of(settings), compiler)));
    }

    RegistryClient client() {
        return requireNonNull(registry.get()).client();
    }

    CompletableFuture<CompiledSchema> schema(SchemaId id) {
        return requireNonNull(registry.get()).schemas().find(id);
    }

    ClusterTally<Verdict> tally() {
        return tally;
    }

    void count(Tally.Counts<Verdict> client, String topic, Verdict verdict, int amount) {
        if (amount > 0) {
            client.add(verdict, amount);
            records.add(amount, topic, Words.of(verdict));
        }
    }

    @Deactivate
    @Override
    public void close() {
        tally.close();
        compiler.shutdown();
    }
}
