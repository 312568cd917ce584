package io.gregor.guardrails;

import io.gregor.api.NodeSettings;
import io.gregor.api.cluster.ClusterMetadata;
import io.gregor.api.cluster.ClusterState;
import io.gregor.api.metrics.PluginMetrics;
import io.gregor.rules.ClusterTally;
import io.gregor.rules.RuleJson;
import io.gregor.rules.Tally;
import io.gregor.rules.Words;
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
    /** The columns of {@link #costs}. Each rate of {@link Check} has one. Add new ones at the end. */
    enum Cost {
        REQUESTS,
        BYTES_IN,
        BYTES_OUT,
        PRODUCERS,
        JOINS,
        COMMITS,
        CONNECTIONS
    }

    /** The columns of {@link #hits}. */
    enum Hit {
        REQUESTS
    }

    private static final int MAX_RULES = 100;

    final ClusterTally<Cost> costs;
    final ClusterTally<Hit> hits;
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
        costs = new ClusterTally<>("guardrails-costs", Cost.class, state, metadata);
        hits = ClusterTally.withTopicInExample("guardrails", Hit.class, state, metadata);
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
        Tally.Counts<Hit> counts = hits.own().of(rule.name, client.principal(), client.family());
        counts.add(Hit.REQUESTS, 1);
        counts.example(fact.topic(), fact.text());
        hitRequests.increment(rule.name, Words.of(rule.mode));
    }

    @Deactivate
    @Override
    public void close() {
        costs.close();
        hits.close();
    }
}
