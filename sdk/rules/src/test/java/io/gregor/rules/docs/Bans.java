package io.gregor.rules.docs;

import io.gregor.api.FilteredRequest;
import io.gregor.api.FiltersApis;
import io.gregor.api.NodeSettings;
import io.gregor.api.RequestFilter;
import io.gregor.api.cluster.Clients;
import io.gregor.rules.ClientSelector;
import io.gregor.rules.OwnClients;
import io.gregor.rules.RuleJson;
import java.util.List;
import org.apache.kafka.common.protocol.Errors;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Refuses the clients that a setting {@code bans.rule.NAME} selects. Shared: any thread. */
@Component
@FiltersApis(api_key = FiltersApis.ALL_APIS)
public final class Bans implements RequestFilter {
    private final Clients clients;
    private volatile List<ClientSelector> bans = List.of();

    @Activate
    public Bans(@Reference NodeSettings node, @Reference Clients clients) {
        this.clients = clients;
        node.own("bans.rule.", values -> {
            List<ClientSelector> next = RuleJson.parseAll(
                    "bans.rule.", values, (name, json) -> ClientSelector.of(json.only(ClientSelector.FIELDS)));
            return () -> bans = next;
        });
    }

    @Override
    public void filterRequest(FilteredRequest request) {
        if (bans.stream().anyMatch(ban -> ban.selects(request.context()))
                && !OwnClients.include(request.context(), clients)) {
            request.refuse(Errors.POLICY_VIOLATION, "this client is banned");
        }
    }
}
