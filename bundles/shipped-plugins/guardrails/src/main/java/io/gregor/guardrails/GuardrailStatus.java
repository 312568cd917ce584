package io.gregor.guardrails;

import io.gregor.api.shell.StatusLine;
import io.gregor.api.shell.StatusProvider;
import io.gregor.rules.Outcomes.Failing;
import io.gregor.rules.TopicClient;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Reports the clients that used to work on this broker, and that a rule now always refuses. Shared: any thread. */
@Component
public final class GuardrailStatus implements StatusProvider {
    private final Guardrails guardrails;

    @Activate
    public GuardrailStatus(@Reference Guardrails guardrails) {
        this.guardrails = guardrails;
    }

    /** Each topic has a line of its own, so that a reader learns only of the clients of the topics that he may see. */
    @Override
    public List<StatusLine> status() {
        return guardrails.outcomes.failing(client -> guardrails.version()).stream()
                .collect(Collectors.groupingBy(
                        one -> one.rule() + "/" + one.subject().topic(), TreeMap::new, Collectors.toList()))
                .values()
                .stream()
                .map(GuardrailStatus::line)
                .toList();
    }

    private static StatusLine line(List<Failing<TopicClient>> clients) {
        Failing<TopicClient> first = clients.stream()
                .min(Comparator.comparingLong(Failing::failedMs))
                .orElseThrow();
        String topic = first.subject().topic();
        String text = "guardrail=" + first.rule() + " now refuses "
                + TopicClient.describe(clients.stream().map(Failing::subject).toList());
        StatusLine line = StatusLine.of(StatusLine.Level.WARNING, "guardrail", first.rule(), text, "guardrail:hits")
                .withTopics(topic.isEmpty() ? List.of() : List.of(topic));
        return first.blame(line, StoredRules.delete(first.rule()).keySet().toArray(String[]::new));
    }
}
