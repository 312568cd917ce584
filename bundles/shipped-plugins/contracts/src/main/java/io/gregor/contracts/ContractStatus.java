package io.gregor.contracts;

import io.gregor.api.cluster.ClusterMetadata;
import io.gregor.api.cluster.Topics;
import io.gregor.api.shell.StatusLine;
import io.gregor.api.shell.StatusProvider;
import io.gregor.rules.Outcomes.Failing;
import io.gregor.rules.TopicClient;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;

/**
 * Reports the topics whose producers used to work, and now get no record past the contract. A producer has worked if this
 * broker has seen that. It sees nothing before a topic has a contract or before its own start, so {@link BrokenPast} asks
 * the log. Shared: any thread.
 */
@Component
public final class ContractStatus implements StatusProvider, AutoCloseable {
    private static final String KEYS = ContractKeys.PREFIX + "*";

    private final Contracts contracts;
    private final ClusterMetadata metadata;
    private final BrokenPast past;

    @Activate
    public ContractStatus(
            @Reference Contracts contracts, @Reference ClusterMetadata metadata, @Reference Topics topics) {
        this.contracts = contracts;
        this.metadata = metadata;
        this.past = new BrokenPast(contracts, metadata, topics);
    }

    @Override
    public List<StatusLine> status() {
        Map<String, StatusLine> lines = new TreeMap<>();
        contracts.clientOutcomes.failing(client -> version(client.topic())).stream()
                .collect(Collectors.groupingBy(one -> one.subject().topic()))
                .forEach((topic, clients) -> lines.put(topic, ofClients(topic, clients)));
        List<Failing<String>> others = contracts.topicOutcomes.failing(this::version).stream()
                .filter(one -> !lines.containsKey(one.subject()))
                .toList();
        past.retain(others);
        for (Failing<String> one : others) {
            if (contract(one.subject()).filter(now -> past.breaks(one, now)).isPresent()) {
                // No stored record has passed this contract, so its last change is the cause, however old.
                lines.put(
                        one.subject(),
                        line(one.subject(), fate(one) + " every record").withOnset(0, one.failedMs(), KEYS));
            }
        }
        return List.copyOf(lines.values());
    }

    private static StatusLine ofClients(String topic, List<Failing<TopicClient>> clients) {
        Failing<TopicClient> first = clients.stream()
                .min(Comparator.comparingLong(Failing::failedMs))
                .orElseThrow();
        String who = TopicClient.describe(clients.stream().map(Failing::subject).toList());
        return first.blame(line(topic, fate(first) + " all of " + who), KEYS);
    }

    /** The rule of an outcome is the contract's mode. */
    private static String fate(Failing<?> failing) {
        return failing.rule().equals(Mode.DEAD_LETTER.name()) ? "the contract diverts" : "the contract rejects";
    }

    private static StatusLine line(String topic, String text) {
        return StatusLine.of(StatusLine.Level.WARNING, "contract", "", text, "contract:show " + topic)
                .withTopics(List.of(topic));
    }

    private Optional<Contract> contract(String topic) {
        return metadata.settings(topic, ContractKeys.DEFINITION).map(Contract::of);
    }

    private int version(String topic) {
        return metadata.settings(topic, ContractKeys.DEFINITION)
                .map(ContractKeys::hash)
                .orElse(0);
    }

    @Deactivate
    @Override
    public void close() {
        past.close();
    }
}
