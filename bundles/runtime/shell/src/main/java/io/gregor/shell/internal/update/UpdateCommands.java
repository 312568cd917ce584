package io.gregor.shell.internal.update;

import io.gregor.api.shell.RollbackGuard;
import io.gregor.internal.node.NodeConfig;
import io.gregor.internal.node.Role;
import io.gregor.internal.plugin.Plugins;
import io.gregor.internal.plugin.Plugins.Outcome;
import io.gregor.internal.plugin.Updates;
import io.gregor.internal.plugin.Updates.Change;
import io.gregor.internal.plugin.Updates.Order;
import io.gregor.internal.plugin.Updates.Release;
import io.gregor.internal.plugin.Updates.Run;
import io.gregor.internal.plugin.Updates.Status;
import io.gregor.internal.rollout.ClusterUpdates;
import io.gregor.internal.rollout.ClusterUpdates.NodeRelease;
import io.gregor.internal.rollout.ClusterUpdates.Restarts;
import io.gregor.internal.rollout.RolloutTerms;
import io.gregor.internal.shell.CommandSpec;
import io.gregor.shared.keys.NewlyStoredKeys;
import io.gregor.shared.shell.JsonNames;
import io.gregor.shared.text.Printable;
import io.gregor.shell.internal.command.Command;
import io.gregor.shell.internal.command.CommandSet;
import io.gregor.shell.internal.command.Consent;
import io.gregor.shell.internal.command.Invocation;
import io.gregor.shell.internal.command.LateServices;
import io.gregor.shell.internal.command.ProgressWaiter;
import io.gregor.shell.internal.command.UsageException;
import io.gregor.shell.internal.guard.PluginGuards;
import io.gregor.shell.internal.listener.ListenerCluster;
import io.gregor.shell.internal.output.Cell;
import io.gregor.shell.internal.output.Details;
import io.gregor.shell.internal.output.Output;
import io.gregor.shell.internal.output.StatusException;
import io.gregor.shell.internal.output.Table;
import io.gregor.shell.internal.rollout.RolloutCommands;
import io.gregor.shell.internal.rollout.TrialTerms;
import io.gregor.shell.internal.shipped.ShippedPlugin;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.apache.kafka.metadata.KRaftMetadataCache;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/** The commands behind {@code gregor update}. Shared: any thread. */
@Component
public final class UpdateCommands implements CommandSet {
    private static final String FOR = "[--for TIME]: how long new handlers are watched, up to 2m; default 5s";
    private static final String DRY_RUN = "[--dry-run]: only shows what would change, and how";
    private static final String CLUSTER = "--cluster";
    private static final String SKIP = "[--skip NODE]...: with --cluster, leaves out a node, such as one that is down";
    private static final String RESTART =
            "[--restart]: with --cluster, restarts one node after the other if the release needs it";

    private static final List<String> ONLY_OF_CLUSTER =
            List.of("--max-errors", "--max-latency", "--allow-idle", "--skip", "--restart");
    private static final Duration WATCH = Duration.ofSeconds(5);
    private static final Duration LONGEST_WATCH = Duration.ofMinutes(2);
    private static final Duration STEP = Duration.ofMillis(200);
    private static final String LATE = "the update goes on, update:show and change:list show its result";
    private static final String CLUSTER_LATE =
            "the update goes on, update:show --cluster and change:list show its result";
    private static final int LABEL_WIDTH = 9;

    private final Updates updates;
    private final PluginGuards guards;
    private final ListenerCluster listeners;
    private final boolean isBroker;

    @Reference(target = "(view=applied)", cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile @Nullable KRaftMetadataCache metadata;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile @Nullable ClusterUpdates cluster;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile @Nullable Plugins plugins;

    /** Called by Declarative Services. */
    @Activate
    public UpdateCommands(
            @Reference Updates updates,
            @Reference PluginGuards guards,
            @Reference NodeConfig node,
            @Reference ListenerCluster listeners) {
        this.listeners = listeners;
        this.updates = updates;
        this.guards = guards;
        this.isBroker = node.roles().contains(Role.BROKER);
    }

    @Command(
            name = "update:show",
            help = "shows the running release, the installed one, and the one that update:undo rolls back to",
            arguments = "[--cluster]: lists the release of every node",
            example = "update:show",
            readOnly = true)
    @JsonNames({
        "running runningDirectory installed installedDirectory previous previousDirectory plugins progress",
        "--cluster: nodes{node running previous state}"
    })
    public Output show(Invocation call) {
        if (call.has(CLUSTER)) {
            return releases();
        }
        Status status = updates.status();
        Details details = new Details(LABEL_WIDTH);
        add(details, "running", status.running());
        add(details, "installed", status.installed());
        add(details, "previous", status.previous());
        List<String> shipped = shippedPlugins();
        shipped.forEach(line -> details.line("plugin", line));
        details.with("plugins", shipped);
        return details.add("progress", "progress", Cell.orNone(updates.progress()))
                .line("cluster", "update:show --cluster lists the release of every node");
    }

    private List<String> shippedPlugins() {
        Plugins known = plugins;
        return known == null ? List.of() : ShippedPlugin.report(known.list());
    }

    private Details releases() {
        List<NodeRelease> nodes = cluster().releases();
        Table table = new Table("NODE", "RUNNING", "PREVIOUS", "STATE");
        nodes.forEach(one -> table.add(
                one.node(), Cell.orNone(one.running()), Cell.orNone(one.previous()), Cell.orNone(one.state())));
        Details details = new Details().printLines(table.text()).with("nodes", table.data());
        long versions = nodes.stream()
                .map(NodeRelease::running)
                .filter(version -> !version.isEmpty())
                .distinct()
                .count();
        if (versions > 1
                && nodes.stream()
                        .allMatch(one -> one.running().isEmpty() || one.state().isEmpty())) {
            details.print(
                    "the releases differ: update:apply --cluster completes an update, update:undo --cluster takes it back");
        }
        return details;
    }

    private static void add(Details details, String name, @Nullable Release release) {
        details.line(name, release == null ? Cell.NONE.text() : release.version() + " in " + release.directory())
                .with(name, release == null ? null : release.version())
                .with(name + "Directory", release == null ? null : release.directory());
    }

    @Command(
            name = "update:apply",
            judged = CommandSpec.Judged.WHILE_RUNNING,
            help = "updates Gregor to a newer release, without a restart if the release allows it",
            arguments = {
                "FILE: the release's .tar.gz or folder, on the node's machine",
                FOR + ". With --cluster, how long the first node is watched; default 30s",
                DRY_RUN,
                "[--cluster]: updates all nodes, which must all have FILE; rolls all back if one refuses, or"
                        + " if errors or latency rise",
                RolloutCommands.MAX_ERRORS,
                RolloutCommands.MAX_LATENCY,
                RolloutCommands.ALLOW_IDLE,
                SKIP,
                RESTART
            },
            example = "update:apply /opt/gregor-0.1.1.tar.gz --dry-run",
            details = """
                    The node applies either all of the release's changes or none. `gregor update` calls this command.
                    With `--cluster`, the JSON has only `message`. See docs/operate/upgrade.md.""")
    @JsonNames("message changes{part how effect}")
    public Details apply(Invocation call) {
        Path distribution = call.file(0);
        if (call.has(CLUSTER)) {
            return lead(
                    call,
                    call.has("--restart"),
                    (restarts, lines) -> cluster().apply(distribution, terms(call), restarts, lines));
        }
        return report(call, updates.apply(distribution, order(call)));
    }

    @Command(
            name = "update:undo",
            judged = CommandSpec.Judged.WHILE_RUNNING,
            help = "rolls back to the release before the last update, without a restart if possible",
            arguments = {
                FOR,
                DRY_RUN,
                "[--cluster]: on all nodes that run the newest release, one after the other",
                SKIP,
                RESTART,
                "[--force]: goes back even if that release ignores a stored value, or a plugin objects"
            },
            example = "update:undo",
            details = "With `--cluster`, the JSON has only `message`.")
    @JsonNames("message changes{part how effect}")
    public Details undo(Invocation call) {
        askPlugins(call);
        if (call.has(CLUSTER)) {
            return lead(
                    call, call.has("--restart"), (restarts, lines) -> cluster().undo(terms(call), restarts, lines));
        }
        return report(call, updates.undo(order(call)));
    }

    /** Release 0.5 would go back to the values of its file without a word, and could so switch a protection off. */
    private void refuseVanishingValues(Invocation call, Release previous) {
        KRaftMetadataCache known = metadata;
        List<String> keys = known == null || !previous.version().startsWith("0.5.")
                ? List.of()
                : NewlyStoredKeys.ofAllNodes(known.currentImage());
        if (keys.isEmpty()) {
            return;
        }
        String fact = "version=" + previous.version() + " ignores the stored values of keys=" + String.join(",", keys);
        if (!call.has("--force")) {
            throw new IllegalArgumentException("nothing has changed, because " + fact
                    + "; write them into the files and delete them with config:unset, or go back with --force");
        }
        call.console().println("warning: " + fact);
    }

    /** Refuses if a plugin objects to the previous release. With {@code --force}, it only warns. */
    private void askPlugins(Invocation call) {
        Release previous = updates.status().previous();
        if (previous == null) {
            return;
        }
        if (previous.version().startsWith("0.5.")) {
            listeners.requireFiles(call);
        }
        refuseVanishingValues(call, previous);
        if (call.has(CLUSTER) && !isBroker) {
            call.console()
                    .println("warning: a controller cannot ask the brokers' plugins whether version="
                            + previous.version() + " can read their rules; a dry run on a broker does");
        }
        List<String> objections =
                guards.objections(guards.find(RollbackGuard.class), guard -> guard.objection(previous.version()));
        if (!objections.isEmpty() && !call.has("--force")) {
            throw new IllegalArgumentException(
                    "nothing has changed, because a plugin objects to version=" + previous.version() + ": "
                            + String.join("; also, ", objections) + "; --force goes back all the same");
        }
        objections.forEach(objection -> call.console().println("warning: " + objection));
    }

    @Command(
            name = "cluster:restart",
            judged = CommandSpec.Judged.WHILE_RUNNING,
            help = "restarts the nodes one at a time, each as soon as its partitions and the quorum can spare it",
            arguments = {
                "[--for TIME]: how long the first node is compared with the others; default 30s",
                "[--dry-run]: only shows the warnings, and how long it would take",
                RolloutCommands.MAX_ERRORS,
                RolloutCommands.MAX_LATENCY,
                "[--skip NODE]...: leaves out a node, such as one that is down"
            },
            example = "cluster:restart --dry-run",
            details = """
                    Unlike a rollout, it continues even if the cluster has no traffic. See
                    docs/operate/upgrade.md#upgrading-with-a-restart.""")
    public Details restart(Invocation call) {
        return lead(
                call, true, (restarts, lines) -> cluster().restart(terms(call).allowingIdle(), restarts, lines));
    }

    @Command(
            name = "update:follow",
            judged = CommandSpec.Judged.NEVER,
            help = "shows the progress of the cluster update or rolling restart that was started on this node",
            example = "update:follow",
            details = """
                    The command waits for the end and prints the result. If the operation has already ended, it prints
                    the result again. Use it when your shell has lost its connection. A program that uses the socket
                    sends it after status 75; see docs/reference/shell.md#the-socket.""")
    public Details follow(Invocation call) {
        Details result = output(RolloutCommands.await(call, cluster()::follow, CLUSTER_LATE));
        PrintStream console = call.console();
        shippedPlugins().forEach(line -> console.println(Printable.of("plugin " + line)));
        console.flush();
        return result;
    }

    @Command(
            name = "update:abort",
            judged = CommandSpec.Judged.NEVER,
            help = "stops the rolling restart that was started on this node; each node keeps its current release",
            example = "update:abort")
    public Details abort(Invocation call) {
        if (!cluster().isLeading()) {
            throw new IllegalArgumentException("this node leads no update; update:show --cluster shows which does");
        }
        cluster().abort();
        return Details.message(
                RolloutCommands.await(call, cluster()::follow, CLUSTER_LATE).text());
    }

    /** Only the leading node's survey of all nodes finds the losses of their restarts, so an order with losses is given again. */
    private static Details lead(
            Invocation call,
            boolean mayRestart,
            BiFunction<Restarts, Consumer<String>, CompletableFuture<ClusterUpdates.Result>> start) {
        Consent consent = call.caller().consent();
        Restarts restarts = mayRestart ? (consent.isWhole() ? Restarts.CONFIRMED : Restarts.ALLOWED) : Restarts.REFUSED;
        while (true) {
            Restarts ordered = restarts;
            ClusterUpdates.Result result =
                    RolloutCommands.await(call, lines -> start.apply(ordered, lines), CLUSTER_LATE);
            if (result.end() != ClusterUpdates.End.UNCONFIRMED) {
                return output(result);
            }
            restarts = consent.require(result.losses(), result.losses()) ? Restarts.ALLOWED : Restarts.CONFIRMED;
        }
    }

    private static Details output(ClusterUpdates.Result result) {
        String text = Printable.of(result.text());
        return switch (result.end()) {
            case DONE -> Details.message(result.text()).withLosses(result.losses());
            case FAILED, UNCONFIRMED -> throw new IllegalArgumentException(text);
            case RESTARTING -> throw new StatusException(StatusException.RESTARTING, text);
        };
    }

    private ClusterUpdates cluster() {
        return LateServices.require(cluster, "other nodes cannot be called yet");
    }

    private static RolloutTerms terms(Invocation call) {
        return TrialTerms.ofRollout(call, call.caller(), true);
    }

    private static Order order(Invocation call) {
        for (String option : ONLY_OF_CLUSTER) {
            if (call.has(option)) {
                throw new UsageException(option + " needs " + CLUSTER);
            }
        }
        Duration watch = call.has("--for") ? TrialTerms.of(call).duration() : WATCH;
        if (watch.compareTo(LONGEST_WATCH) > 0) {
            throw new IllegalArgumentException("--for=" + call.value("--for").orElse("") + " must be at most 2m");
        }
        return new Order(
                call.caller().user(),
                watch,
                call.has("--dry-run"),
                null,
                false,
                call.caller().action());
    }

    private Details report(Invocation call, Run run) {
        PrintStream console = call.console();
        ProgressWaiter waiter = new ProgressWaiter(console, () -> Printable.of(updates.progress()), STEP);
        List<Change> changes = waiter.until(run.changes(), LATE);
        Table table = new Table("PART", "HOW", "EFFECT");
        for (Change change : changes) {
            table.add(
                    change.part(), change.way().name().toLowerCase(Locale.ROOT).replace('_', ' '), change.effect());
        }
        if (!changes.isEmpty()) {
            console.println(table.text());
            console.flush();
        }
        Outcome outcome = waiter.until(run.outcome(), LATE);
        if (!outcome.isDone()) {
            throw new IllegalArgumentException(Printable.of(outcome.text()));
        }
        return Details.message(outcome.text()).with("changes", table.data());
    }
}
