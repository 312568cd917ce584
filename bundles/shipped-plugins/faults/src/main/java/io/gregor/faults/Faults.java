package io.gregor.faults;

import io.gregor.api.NodeSettings;
import io.gregor.api.cluster.ClusterAdmin;
import io.gregor.api.cluster.ClusterMetadata;
import io.gregor.api.cluster.ClusterState;
import io.gregor.api.metrics.PluginMetrics;
import io.gregor.rules.ClientSelector;
import io.gregor.rules.RuleJson;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.utils.Time;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What the filter and the commands share: the faults that are set. Shared: any thread. */
@Component(service = Faults.class, immediate = true)
public final class Faults implements AutoCloseable {
    private static final Logger LOGGER = LoggerFactory.getLogger(Faults.class);
    private static final int MAX_RULES = 100;
    private static final long CLOCK_SKEW_MS = TimeUnit.HOURS.toMillis(1);

    final Time time;
    final Turns turns;
    final Events events;
    final int nodeId;

    private final PluginMetrics.Counter hits;
    private volatile List<FaultRule> rules = List.of();

    @Activate
    public Faults(
            @Reference NodeSettings node,
            @Reference PluginMetrics metrics,
            @Reference ClusterState state,
            @Reference ClusterMetadata metadata,
            @Reference ClusterAdmin admin) {
        this(node, metrics, state, metadata, admin, Time.SYSTEM);
    }

    Faults(
            NodeSettings node,
            PluginMetrics metrics,
            ClusterState state,
            ClusterMetadata metadata,
            ClusterAdmin admin,
            Time time) {
        this.time = time;
        nodeId = metadata.nodeId();
        turns = new Turns(state);
        events = new Events(metadata, admin, time);
        hits = metrics.counter("fault_hits", "fault");
        node.own(FaultRule.PREFIX, values -> {
            List<FaultRule> next = parse(values);
            return () -> replace(next);
        });
    }

    /** An unchanged fault keeps its hits and the requests that it delays. */
    private List<FaultRule> parse(Map<String, String> values) {
        if (values.size() > MAX_RULES) {
            throw new ConfigException(
                    "faults=" + values.size() + " must be <= " + MAX_RULES + "; fault:unset deletes some");
        }
        return RuleJson.parseAll(FaultRule.PREFIX, values, (name, json) -> {
            FaultRule rule = new FaultRule(name, json, time.milliseconds());
            if (rule.lasts(time.milliseconds() + FaultRule.MAX_LIFE_MS + CLOCK_SKEW_MS)) {
                throw new IllegalArgumentException("until=" + rule.untilMs + " must be within a day from now");
            }
            return find(rule.name).filter(same -> same.json.equals(rule.json)).orElse(rule);
        });
    }

    private void replace(List<FaultRule> next) {
        List<FaultRule> before = rules;
        rules = next;
        before.stream().filter(rule -> !next.contains(rule)).forEach(FaultRule::remove);
        next.stream()
                .filter(rule -> !before.contains(rule) && rule.lasts(time.milliseconds()))
                .forEach(rule -> {
                    LOGGER.warn(
                            "requests are harmed on purpose: fault={} rule={}; fault:unset ends it",
                            rule.name,
                            rule.json);
                    ClientSelector.warnings(rule.json)
                            .forEach(line -> LOGGER.warn("a fault may miss its clients: fault={} {}", rule.name, line));
                });
    }

    /** In the order of their names. */
    List<FaultRule> rules() {
        return rules;
    }

    Optional<FaultRule> find(String name) {
        return rules.stream().filter(rule -> rule.name.equals(name)).findFirst();
    }

    void count(FaultRule rule) {
        rule.hits.increment();
        hits.increment(rule.name);
    }

    @Deactivate
    @Override
    public void close() {
        replace(List.of());
        events.close();
    }
}
