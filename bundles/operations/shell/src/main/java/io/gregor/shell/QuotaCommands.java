package io.gregor.shell;

import io.gregor.internal.metadata.ServedMetadata;
import io.gregor.internal.quota.QuotaView;
import io.gregor.internal.quota.QuotaView.ThrottledRow;
import io.gregor.shared.shell.JsonNames;
import io.gregor.shell.internal.ByRole;
import io.gregor.shell.internal.Command;
import io.gregor.shell.internal.CommandSet;
import io.gregor.shell.internal.QuotaPrecedence;
import io.gregor.shell.internal.output.Cell;
import io.gregor.shell.internal.output.DurationText;
import io.gregor.shell.internal.output.Table;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.felix.service.command.Descriptor;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.image.ClientQuotasImage;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/** Commands about quotas. Shared: any thread. */
@Component
public final class QuotaCommands implements CommandSet {
    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    volatile List<Map.Entry<Map<String, Object>, ServedMetadata>> metadata = List.of();

    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    volatile List<QuotaView> views = List.of();

    @Command(
            name = "quota:list",
            example = "quota:list entity~alice",
            details = "Throttled connections are not counted for `connection_creation_rate`.")
    @Descriptor("lists the quotas, and how many connections each throttles on this node")
    @JsonNames("entity key value throttledConnections")
    public Table list(List<String> filters) {
        ClientQuotasImage quotas = ByRole.sorted(metadata).values().stream()
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        "no metadata yet: try again when node:show says that a role is ready"))
                .image()
                .clientQuotas();
        List<ThrottledRow> throttled =
                views.stream().flatMap(view -> view.throttled().stream()).toList();
        QuotaPrecedence precedence = new QuotaPrecedence(quotas);
        Table table = new Table("ENTITY", "KEY", "VALUE", "HELD-BACK=throttledConnections");
        quotas.entities().entrySet().stream()
                .sorted(Comparator.comparing(entry -> QuotaPrecedence.name(entry.getKey())))
                .forEach(entry -> new TreeMap<>(entry.getValue().quotas())
                        .forEach((key, value) -> table.add(
                                QuotaPrecedence.name(entry.getKey()),
                                key,
                                new Cell(QuotaPrecedence.value(value), value),
                                throttleSummary(throttled.stream()
                                        .filter(one -> isMeasuredBy(precedence, entry.getKey(), key, one))
                                        .toList()))));
        return table.matching(filters);
    }

    private static boolean isMeasuredBy(
            QuotaPrecedence precedence, ClientQuotaEntity entity, String key, ThrottledRow one) {
        return key.equals(QuotaPrecedence.key(one.type()))
                && precedence.entity(key, one.user(), one.clientId()).equals(Optional.of(entity));
    }

    /** Returns the number of throttled connections and the longest remaining throttle time. */
    private static Cell throttleSummary(List<ThrottledRow> throttled) {
        long longestMs =
                throttled.stream().mapToLong(ThrottledRow::remainingMs).max().orElse(0);
        String text = throttled.isEmpty() ? "-" : throttled.size() + " for " + DurationText.text(longestMs);
        return new Cell(text, throttled.size());
    }
}
