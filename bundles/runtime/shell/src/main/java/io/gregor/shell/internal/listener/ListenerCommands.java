package io.gregor.shell.internal.listener;

import io.gregor.internal.shell.CommandSpec;
import io.gregor.internal.shell.Need;
import io.gregor.internal.transport.TransportView;
import io.gregor.shared.listener.ListenerLayout;
import io.gregor.shared.shell.JsonNames;
import io.gregor.shell.internal.command.ByRole;
import io.gregor.shell.internal.command.Command;
import io.gregor.shell.internal.command.CommandSet;
import io.gregor.shell.internal.command.Invocation;
import io.gregor.shell.internal.command.UsageException;
import io.gregor.shell.internal.config.ChangeSubmitter;
import io.gregor.shell.internal.config.CheckedChanges;
import io.gregor.shell.internal.config.ConfigEdit;
import io.gregor.shell.internal.config.ListenerChanges;
import io.gregor.shell.internal.config.ListenerKeys;
import io.gregor.shell.internal.login.LockOutWarnings;
import io.gregor.shell.internal.output.Address;
import io.gregor.shell.internal.output.Cell;
import io.gregor.shell.internal.output.Details;
import io.gregor.shell.internal.output.Table;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.utils.Time;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/** Commands about listeners. Shared: any thread. */
@Component
public final class ListenerCommands implements CommandSet {
    private static final String JSON = ChangeSubmitter.JSON + " warnings";

    private final ChangeSubmitter changes;
    private final ListenerCluster cluster;
    private final LockOutWarnings lockOuts;

    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    volatile List<Map.Entry<Map<String, Object>, TransportView>> transports = List.of();

    /** Called by Declarative Services. */
    @Activate
    public ListenerCommands(
            @Reference ChangeSubmitter changes,
            @Reference ListenerCluster cluster,
            @Reference LockOutWarnings lockOuts) {
        this.lockOuts = lockOuts;
        this.cluster = cluster;
        this.changes = changes;
    }

    @Command(
            name = "listener:list",
            help = "lists the listeners with their address, state, network threads and connections",
            arguments = "[--cluster]: shows each listener on each broker, and marks what is missing or differs",
            example = "listener:list",
            details =
                    "The authenticator that `gregor.authenticator` chooses follows the protocol, as in `PLAINTEXT+by-address`.\n"
                            + "For the states, see docs/reference/changes.md#listeners.",
            readOnly = true,
            console = Need.DESCRIBE,
            httpOptions = "--cluster")
    @JsonNames({
        "role listener protocol address host port state processors connections authenticator",
        "--cluster: listener node protocol address host port advertised state processors connections source differs authenticator problem"
    })
    public Table list(Invocation call) {
        if (call.has("--cluster")) {
            return cluster.brokers(call).table();
        }
        Table table = new Table("ROLE", "LISTENER", "PROTOCOL", "ADDRESS", "STATE", "PROCESSORS", "CONNECTIONS");
        ByRole.sorted(transports)
                .forEach((role, transport) -> transport
                        .listeners()
                        .forEach(row -> table.add(
                                        role,
                                        row.name(),
                                        new Cell(
                                                row.protocol()
                                                        + authenticator(row)
                                                                .map(name -> "+" + name)
                                                                .orElse(""),
                                                row.protocol()),
                                        new Address(row.host(), row.port()),
                                        row.state().text(),
                                        row.processors(),
                                        row.connections())
                                .with("host", row.host())
                                .with("port", row.port())
                                .with("authenticator", authenticator(row).orElse(null))));
        List<String> problems = new ArrayList<>();
        ByRole.sorted(transports).forEach((role, transport) -> problems.addAll(transport.problems()));
        if (changes.liveIfRead().isPresent()) {
            problems.addAll(changes.current().layout().problems().values());
        }
        return table.withNotesBelow(problems);
    }

    private Optional<String> authenticator(TransportView.ListenerRow row) {
        return changes.liveIfRead()
                .flatMap(live ->
                        ListenerKeys.authenticator(live.current(), new ListenerName(row.name()).configPrefix()));
    }

    @Command(
            name = "listener:add",
            help = "adds a listener: binds it, advertises it, and accepts connections",
            arguments = {
                "NAME: the listener's name, as in the key prefix listener.name.NAME.",
                "HOST:PORT: the address to bind; an empty HOST means all interfaces, and PORT 0 picks a free port",
                "[--protocol P]: PLAINTEXT, SSL, SASL_PLAINTEXT or SASL_SSL; required unless"
                        + " listener.security.protocol.map has the name",
                "[--advertised HOST:PORT]: the address for clients, if it differs from the bound one",
                "[--set KEY=VALUE]...: a setting of this listener, such as max.connections=1000",
                "[--cluster]: adds it to all brokers, also to those that join later",
                ListenerChanges.SKIP,
                "[--controller]: adds a controller listener and appends its name to controller.listener.names",
                "[--dry-run]: validates the change and tests the port without applying it"
            },
            example = "listener:add EXTERNAL 0.0.0.0:9094 --protocol PLAINTEXT --advertised broker1.example.com:9094",
            details = """
                    With `--cluster`, the addresses and `*.location` may have `{host}`, `{node}` and sums such as `{9090+node}`:
                    `listener:add EXTERNAL '{host}:9094' --protocol PLAINTEXT --cluster`.
                    See docs/operate/listeners.md.""",
            console = Need.ALTER_CONFIGS,
            httpOptions = {"--dry-run", "--protocol", "--advertised", "--set", "--cluster", "--skip"},
            auditedWords = 1)
    @JsonNames(JSON)
    public Details add(Invocation call) {

        Optional<String> protocol = call.value("--protocol");
        Optional<String> advertised = call.value("--advertised");
        Map<String, String> settings = call.pairs(call.values("--set"));
        if (ListenerChanges.isForCluster(call)) {
            if (call.has("--controller")) {
                throw new UsageException(
                        "--cluster is for the listeners of brokers: run --controller on each controller");
            }
            return changes.apply(call, ofCluster(call).add(call.word(1), protocol, advertised, settings));
        }
        ConfigEdit edit = call.has("--controller")
                ? ofNode(call).addForControllers(call.word(1), protocol, advertised, settings)
                : ofNode(call).add(call.word(1), protocol, advertised, settings);
        return changes.apply(call, edit);
    }

    @Command(
            name = "listener:remove",
            help = "removes a listener, after answering its requests in flight",
            arguments = {
                "NAME: the listener; its own dynamic settings are deleted too",
                "[--cluster]: removes it from all brokers",
                ListenerChanges.SKIP,
                "[--dry-run]: validates the change without applying it, and names the clients that still use the listener"
            },
            example = "listener:remove EXTERNAL",
            details = "The command waits until the listener has drained. See docs/reference/changes.md#draining.",
            console = Need.ALTER_CONFIGS,
            httpOptions = {"--dry-run", "--cluster", "--skip"},
            auditedWords = CommandSpec.ALL_WORDS)
    @JsonNames(JSON)
    public Details remove(Invocation call) {
        boolean isOfCluster = ListenerChanges.isForCluster(call);
        ConfigEdit edit = isOfCluster
                ? ofCluster(call).remove(call.has("--skip"))
                : ofNode(call).remove();
        return changes.apply(call, edit);
    }

    @Command(
            name = "listener:set",
            help = "changes a listener's bound address, advertised address or own settings",
            arguments = {
                "NAME: the listener",
                "KEY=VALUE...: port=N, host=HOST, address=HOST:PORT, advertised=HOST:PORT, protocol=P, or a"
                        + " setting of the listener",
                "[--cluster]: changes it on all brokers, or the security of the controllers' listener on all nodes",
                ListenerChanges.SKIP,
                ChangeSubmitter.STEPWISE + "listener:set EXTERNAL num.network.threads=16 --stepwise",
                "[--dry-run]: validates the change without applying it"
            },
            example = "listener:set EXTERNAL max.connections=1000",
            details = """
                    For the keys that it takes, see docs/reference/shell.md#changing-a-listener.
                    `listener:set CONTROLLER protocol=SSL … --cluster` moves the quorum to TLS; see docs/operate/controllers.md.""",
            console = Need.ALTER_CONFIGS,
            httpOptions = {"--dry-run", "--cluster", "--skip", "--stepwise"},
            auditedWords = 1)
    @JsonNames(JSON)
    public Details set(Invocation call) {
        Map<String, String> pairs = call.pairs(call.from(1));
        if (ListenerChanges.isForCluster(call)) {
            return changes.live()
                            .current()
                            .controllerListeners()
                            .getFirst()
                            .equals(ListenerName.normalised(call.word(0)))
                    ? setForControllers(call, new ControllerListenerEdit(changes.current(), call.word(0), pairs))
                    : changes.apply(call, ofCluster(call).change(pairs));
        }
        ConfigEdit edit = ofNode(call).change(pairs);
        String name = call.word(0).toUpperCase(Locale.ROOT);
        boolean isOverride = changes.current().layout().source(name) == ListenerLayout.Source.CLUSTER
                && edit.values().values().stream().anyMatch(Objects::nonNull);
        return changes.apply(call, edit)
                .withWarnings(
                        isOverride
                                ? List.of("listener=" + name
                                        + " belongs to the cluster, and without --cluster only this broker changes")
                                : List.of());
    }

    private Details setForControllers(Invocation call, ControllerListenerEdit edit) {
        if (edit.target().isEmpty()) {
            return changes.apply(call, edit.settings());
        }
        CheckedChanges.of(
                call.caller(),
                edit.settings().set(edit.protocolKey(), edit.target().get().name),
                true);
        PrintStream console = ListenerCluster.progress(call);
        ProtocolMove move = new ProtocolMove(
                edit,
                cluster.nodes(call),
                values -> changes.changeCluster(call.caller(), values, Map.of(), false),
                line -> {
                    console.println(line);
                    console.flush();
                },
                Time.SYSTEM);
        return lockOuts.addTo(move.run(call.has("--dry-run")), call.caller());
    }

    private ListenerEdit ofNode(Invocation call) {
        return new ListenerEdit(changes.current(), call.word(0));
    }

    private ClusterListenerEdit ofCluster(Invocation call) {
        Collection<BrokerReport> brokers = cluster.brokers(call).reports();
        return new ClusterListenerEdit(changes.current(), call.word(0), brokers);
    }
}
