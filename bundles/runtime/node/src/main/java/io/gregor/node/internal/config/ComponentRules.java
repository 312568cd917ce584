package io.gregor.node.internal.config;

import io.gregor.internal.node.Role;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.kafka.common.Endpoint;
import org.apache.kafka.common.config.internals.BrokerSecurityConfigs;
import org.apache.kafka.common.metrics.JmxReporter;
import org.apache.kafka.common.metrics.Sensor;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.common.security.ssl.SslPrincipalMapper;
import org.apache.kafka.coordinator.group.modern.share.ShareGroupConfig;
import org.apache.kafka.coordinator.share.ShareCoordinatorConfig;
import org.apache.kafka.server.metrics.MetricConfigs;
import org.apache.kafka.server.share.dlq.DefaultShareGroupDLQManager;
import org.apache.kafka.server.share.dlq.NoOpShareGroupDLQManager;
import org.apache.kafka.server.share.persister.DefaultStatePersister;
import org.apache.kafka.server.share.persister.NoOpStatePersister;

/**
 * Checks at start-up, before a port is bound, the values that coordinators, metrics and listeners parse when they
 * start. For a dynamic change, the component that owns the key does that. The context class loader must be the plugin
 * class loader. Immutable.
 */
final class ComponentRules {
    private static final String MAPPING_RULES = BrokerSecurityConfigs.SSL_PRINCIPAL_MAPPING_RULES_CONFIG;
    private static final List<String> CODEC_KEYS =
            List.of("offsets.topic.compression.codec", "share.coordinator.state.topic.compression.codec");
    private static final int LAST_CODEC = 4;

    private final Settings settings;
    private final NodeKafkaConfig config;

    private ComponentRules(Settings settings, NodeKafkaConfig config) {
        this.settings = settings;
        this.config = config;
    }

    /** {@code mayWait} are the listeners whose own classes the transport looks for, once it has the stored values. */
    static void check(Settings settings, NodeKafkaConfig config, List<Endpoint> listeners, List<Endpoint> mayWait) {
        ComponentRules rules = new ComponentRules(settings, config);
        rules.coordinators();
        rules.metrics();
        listeners.forEach(new ComponentRules(settings, withoutClasses(config, mayWait))::listener);
        if (config.roles().contains(Role.BROKER)) {
            rules.oneOf("group.share.persister.class.name", DefaultStatePersister.class, NoOpStatePersister.class);
            rules.oneOf(
                    "group.share.dlq.manager.class.name",
                    DefaultShareGroupDLQManager.class,
                    NoOpShareGroupDLQManager.class);
        }
    }

    private static NodeKafkaConfig withoutClasses(NodeKafkaConfig config, List<Endpoint> listeners) {
        List<String> prefixes = listeners.stream()
                .map(one -> ListenerName.normalised(one.listener()).configPrefix())
                .toList();
        Map<String, String> rest = new HashMap<>(config.originalsStrings());
        boolean hasAny = rest.keySet()
                .removeIf(key -> key.endsWith(".class") && prefixes.stream().anyMatch(key::startsWith));
        return hasAny ? new NodeKafkaConfig(rest) : config;
    }

    private void coordinators() {
        for (String key : CODEC_KEYS) {
            if (config.getInt(key) < 0 || config.getInt(key) > LAST_CODEC) {
                throw settings.refusal(key, "", "must be 0 (none), 1 (gzip), 2 (snappy), 3 (lz4) or 4 (zstd)");
            }
        }
        parsedBy(NodeKafkaConfig::assignors);
        parsedBy(ShareGroupConfig::new);
        parsedBy(ShareCoordinatorConfig::new);
    }

    private void metrics() {
        String key = MetricConfigs.METRIC_RECORDING_LEVEL_CONFIG;
        List<Sensor.RecordingLevel> levels = List.of(Sensor.RecordingLevel.values());
        if (levels.stream().noneMatch(level -> level.name().equalsIgnoreCase(config.getString(key)))) {
            throw settings.refusal(key, "", "must be one of " + levels);
        }
        parsedBy(values -> JmxReporter.compilePredicate(values.originals()));
    }

    private void listener(Endpoint endpoint) {
        String prefix = ListenerName.normalised(endpoint.listener()).configPrefix();
        parsedBy(values -> {
            Object rules = values.valuesWithPrefixOverride(prefix).get(MAPPING_RULES);
            if (rules != null && endpoint.securityProtocol() == SecurityProtocol.SSL) {
                SslPrincipalMapper.fromRules(rules.toString());
            }
        });
    }

    private void oneOf(String key, Class<?> standard, Class<?> noOp) {
        if (!List.of("", standard.getName(), noOp.getName()).contains(config.getString(key))) {
            throw settings.refusal(key, "", "must be " + standard.getName() + " or " + noOp.getName());
        }
    }

    private void parsedBy(Consumer<NodeKafkaConfig> parser) {
        LibraryRefusal.check(settings, config, parser);
    }
}
