package io.gregor.shell;

import io.gregor.internal.dispatch.DispatchView;
import io.gregor.internal.dispatch.DispatchView.TrialRow;
import io.gregor.shell.internal.ApiName;
import io.gregor.shell.internal.Arguments;
import io.gregor.shell.internal.ByRole;
import io.gregor.shell.internal.Syntax;
import io.gregor.shell.internal.output.Cell;
import io.gregor.shell.internal.output.Table;
import java.util.List;
import java.util.Map;
import org.apache.felix.service.command.Descriptor;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/** Commands about API handlers. Shared: any thread. */
@Component(service = HandlerCommands.class, immediate = true)
@ShellScope(scope = "handler", function = "list", example = "handler:list api~Topics")
public final class HandlerCommands {
    private static final Syntax LIST = Syntax.of(HandlerCommands.class, "handler", "list");

    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    volatile List<Map.Entry<Map<String, Object>, DispatchView>> dispatchers = List.of();

    @Descriptor("API keys: versions, handler, its bundle, handlers behind it and on trial, filters, requests")
    @Arguments(Table.FILTERS)
    public Table list(String... typed) {
        List<String> filters = LIST.read(typed).from(0);
        Table table = new Table(
                "ROLE",
                "KEY",
                "API",
                "VERSIONS",
                "HANDLER",
                "BUNDLE",
                "BEHIND",
                "TRIAL",
                "FILTERS",
                "REQUESTS",
                "WAITING");
        ByRole.sorted(dispatchers).forEach((role, dispatch) -> dispatch.handlers()
                .forEach(row -> table.add(
                        role,
                        row.apiKey(),
                        ApiName.of(row.apiKey(), row.name()),
                        row.minVersion() + "-" + row.maxVersion(),
                        row.handler().isEmpty() ? null : shortName(row.handler()),
                        Cell.orNone(row.bundle()),
                        row.others(),
                        trial(row.trial()),
                        Cell.list(row.filters().stream()
                                .map(HandlerCommands::shortName)
                                .toList()),
                        row.requests(),
                        row.waiting())));
        return table.matching(filters);
    }

    private static @Nullable String trial(@Nullable TrialRow trial) {
        return trial == null ? null : trial.sharePercent() + "% " + shortName(trial.handler()) + " " + trial.bundle();
    }

    private static String shortName(String component) {
        return component.substring(component.lastIndexOf('.') + 1);
    }
}
