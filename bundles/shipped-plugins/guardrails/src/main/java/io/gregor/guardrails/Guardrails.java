package io.gregor.guardrails;

import io.gregor.api.NodeSettings;
import io.gregor.api.cluster.ClusterMetadata;
import io.gregor.api.cluster.ClusterState;
import io.gregor.api.metrics.PluginMetrics;
import io.gregor.shared.rules.ClusterTally;
import io.gregor.shared.rules.RuleJson;
import io.gregor.shared.rules.Tally;
import io.gregor.shared.rules.Words;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.config.ConfigException;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;

/** What the filter and the commands share: the rules in effect, and the counts. Shared: any thread. */
@Component(service = Guardrails.class, immediate = true)
public final class Guardrails implements AutoCloseable {
    /** The columns of {@link #costs}. Each rate of {@link Check} has one. */
    enum Cost {
        REQUESTS,
        BYTES_IN,
        BYTES_OUT,
        PRODUCERS,
        JOINS,
        COMMITS,
        CONNECTIONS
    }

    private static final int MAX_RULES = 100;

    final ClusterTally costs;
    final ClusterTally hits;
    private final PluginMetrics.Counter hitRequests;
    private volatile List<Guardrail> rules = List.of();

    @Activate
    public Guardrails(
            @Reference NodeSettings node,
            @Reference PluginMetrics metrics,
            @Reference ClusterState state,
            @Reference ClusterMetadata metadata) {
        node.own(Guardrail.PREFIX, values -> {
            List<Guardrail> next = parse(values);
            return () -> rules = next;
        });
        hitRequests = metrics.counter("guardrail_hits", "rule", "mode");
        costs = new ClusterTally("guardrails-costs", Cost.values().length, state, metadata);
        hits = new ClusterTally("guardrails", 1, state, metadata);
    }

    /** An unchanged rule keeps what its clients have used of their rates. */
    private List<Guardrail> parse(Map<String, String> values) {
        if (values.size() > MAX_RULES) {
            throw new ConfigException("rules=" + values.size() + " must be <= " + MAX_RULES);
        }
        return RuleJson.parseAll(Guardrail.PREFIX, values, (name, json) -> {
            Guardrail rule = new Guardrail(name, json);
            return find(rule.name).filter(same -> same.json.equals(rule.json)).orElse(rule);
        });
    }

    List<Guardrail> rules() {
        return rules;
    }

    Optional<Guardrail> find(String name) {
        return rules.stream().filter(rule -> rule.name.equals(name)).findFirst();
    }

    void count(Guardrail rule, Client client, Fact fact) {
        Tally.Counts counts = hits.own().of(rule.name, client.principal(), client.family());
        counts.add(0, 1);
        counts.example(fact.topic() + " " + fact.text());
        hitRequests.increment(rule.name, Words.of(rule.mode));
    }

    @Deactivate
    @Override
    public void close() {
        costs.close();
        hits.close();
    }
}
