package io.gregor.shell.internal.plugin;

import io.gregor.internal.change.EntryContext;
import io.gregor.internal.dispatch.DispatchView;
import io.gregor.internal.dispatch.FilterRow;
import io.gregor.internal.plugin.Hangs;
import io.gregor.internal.plugin.ManualBundles;
import io.gregor.internal.plugin.Plugins;
import io.gregor.internal.plugin.Plugins.Outcome;
import io.gregor.internal.plugin.Requester;
import io.gregor.internal.plugin.Updates;
import io.gregor.internal.rollout.ClusterPlugins;
import io.gregor.internal.rollout.RolloutKind;
import io.gregor.internal.shell.CommandSpec;
import io.gregor.internal.shell.Need;
import io.gregor.shared.text.Printable;
import io.gregor.shell.internal.brokers.ClusterAccess;
import io.gregor.shell.internal.command.ByRole;
import io.gregor.shell.internal.command.Command;
import io.gregor.shell.internal.command.CommandSet;
import io.gregor.shell.internal.command.Invocation;
import io.gregor.shell.internal.command.LateServices;
import io.gregor.shell.internal.command.ProgressWaiter;
import io.gregor.shell.internal.output.Details;
import io.gregor.shell.internal.rollout.RolloutCommands;
import io.gregor.shell.internal.rollout.TrialTerms;
import io.gregor.shell.internal.shipped.ShippedPlugin;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/** Commands that change plugins. Shared: any thread. */
@Component(service = {CommandSet.class, PluginCommands.class})
public final class PluginCommands implements CommandSet {
    private static final String CONTROLLERS = "[--controllers]: includes the nodes that are only controllers";
    private static final Duration PROGRESS = Duration.ofMillis(500);

    private static final String SHIPPED = "SHIPPED: its name in plugin:list --available";
    private static final String ON_ALL = "[--cluster]: on all brokers, also on those that join or come back later";

    private final RolloutCommands rollouts;
    private final ClusterAccess cluster;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile @Nullable Updates updates;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile @Nullable Plugins plugins;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile @Nullable ClusterPlugins record;

    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    volatile List<Map.Entry<Map<String, Object>, DispatchView>> dispatchers = List.of();

    /** Called by Declarative Services. */
    @Activate
    public PluginCommands(@Reference RolloutCommands rollouts, @Reference ClusterAccess cluster) {
        this.cluster = cluster;
        this.rollouts = rollouts;
    }

    @Command(
            name = "plugin:enable",
            judged = CommandSpec.Judged.NEVER,
            help = "enables a plugin that comes with Gregor, which then follows the running release",
            arguments = {SHIPPED, ON_ALL, RolloutCommands.SKIP, "[--dry-run]: checks the change without applying it"},
            example = "plugin:enable contracts --cluster",
            details = "See docs/operate/plugins.md#enable-a-shipped-plugin.",
            console = Need.OWNER,
            httpOptions = {"--cluster", "--skip", "--dry-run"},
            auditedWords = CommandSpec.ALL_WORDS)
    public Details enable(Invocation call) {
        ShippedPlugin plugin = shipped(call);
        if (call.has("--cluster")) {
            return rollOut(call, Map.of(RolloutKind.PLUGIN, plugin.jar().toString()));
        }
        if (call.has("--dry-run")) {
            return Details.message("plugin=" + plugin.name() + " would be enabled");
        }
        if (!plugin.state(present().list()).equals("on")) {
            done(call, plugin.jar().toString(), present().trial(plugin.jar(), RolloutCommands.AT_ONCE, caller(call)));
            done(call, plugin.symbolicName(), present().keep(plugin.symbolicName(), caller(call)));
        }
        return Details.message("plugin=" + plugin.name() + " is enabled on this node; help lists its commands");
    }

    @Command(
            name = "plugin:disable",
            help = "disables a plugin that comes with Gregor; its rules stay stored",
            arguments = {
                SHIPPED,
                ON_ALL,
                RolloutCommands.SKIP,
                "[--force]: as --yes, and even if the plugin objects",
                "[--dry-run]: checks the change without applying it"
            },
            example = "plugin:disable contracts --cluster",
            details = "The node refuses this while the plugin objects. If a topic needs the plugin, that is a loss.",
            console = Need.OWNER,
            httpOptions = {"--cluster", "--skip", "--force", "--dry-run"},
            auditedWords = CommandSpec.ALL_WORDS)
    public Details disable(Invocation call) {
        ShippedPlugin plugin = shipped(call);
        if (!call.has("--force")) {
            requireNoObjection(call, plugin.symbolicName(), List.of());
        }
        if (call.has("--cluster")) {
            return rollOut(call, Map.of(RolloutKind.REMOVAL, plugin.symbolicName()));
        }
        List<String> losses =
                present().removalLosses(plugin.symbolicName(), true).join();
        if (call.has("--dry-run")) {
            return Details.message("plugin=" + plugin.name() + " would be disabled")
                    .withLosses(losses);
        }
        for (Plugins.Plugin version : text().named(plugin.symbolicName())) {
            if (version.state() == Plugins.State.BEHIND) { // it would take over
                String file = String.valueOf(version.file().getFileName());
                done(call, file, present().remove(file, caller(call), true));
            }
        }
        if (!plugin.state(present().list()).equals("off")) {
            done(call, plugin.symbolicName(), present().remove(plugin.symbolicName(), caller(call), true));
        }
        return Details.message("plugin=" + plugin.name() + " is disabled on this node")
                .withLosses(losses);
    }

    private void requireNoObjection(Invocation call, String name, List<String> together) {
        done(
                call,
                name,
                present()
                        .mayRemove(name, together)
                        .thenApply(answer -> new Outcome(
                                answer.isDone(), Printable.of(answer.text()) + "; --force removes it anyway")));
    }

    /** Takes back the rollout with these notes. If that removes the plugin, it has the checks of {@code plugin:remove}. */
    public Details takeBack(Invocation call, Map<String, String> notes, boolean hasControllers) {
        List<String> names = EntryContext.NONE.with(notes).noteByFile(EntryContext.PLUGIN);
        List<String> replaced = EntryContext.NONE.with(notes).noteByFile(EntryContext.REPLACED);
        for (int i = 0; i < names.size() && !call.has("--force"); i++) {
            if (replaced.get(i).isEmpty()) {
                requireNoObjection(call, names.get(i), names);
            }
        }
        return rollouts.runAtOnce(call, notes, hasControllers);
    }

    private Details rollOut(Invocation call, Map<String, String> change) {
        return rollouts.runAtOnce(call, change, call.has("--controllers"));
    }

    List<ShippedPlugin> shipped() {
        return ShippedPlugin.in(LateServices.require(updates, "the distribution is not known yet")
                .status()
                .running()
                .directory());
    }

    private ShippedPlugin shipped(Invocation call) {
        cluster.image(); // refuses a node without a broker
        List<ShippedPlugin> all = shipped();
        return all.stream()
                .filter(one -> one.name().equals(call.word(0)))
                .findFirst()
                .orElseThrow(
                        () -> new IllegalArgumentException("plugin=" + Printable.of(call.word(0)) + " must be one of "
                                + all.stream().map(ShippedPlugin::name).toList() + "; plugin:try takes other jars"));
    }

    @Command(
            name = "plugin:try",
            judged = CommandSpec.Judged.NEVER,
            help = "puts a jar on trial for a share of the connections; the node removes it if it exceeds a limit",
            arguments = {
                "FILE: the jar or Java file, on the node's machine",
                "[--share N%]: the share of connections; default 10%, or 100% with --for",
                "[--for TIME]: keeps the plugin once it has stayed within its limits this long (90s, 10m,"
                        + " 2h); by default, the trial has no end",
                "[--max-errors N%]: how far its error rate may exceed that of the previous version; default 1%",
                "[--max-latency Nx]: its latency limit, as a multiple of the previous version's; default 2x"
            },
            example = "plugin:try /opt/new/masking-1.1.0.jar --share 10% --for 30m",
            details = "See docs/operate/try-a-plugin.md.",
            console = Need.OWNER,
            httpOptions = {"--share", "--for", "--max-errors", "--max-latency"})
    public Details _try(Invocation call) {
        Path jar = call.file(0);
        return done(call, jar.toString(), present().trial(jar.normalize(), TrialTerms.of(call), caller(call)));
    }

    @Command(
            name = "plugin:keep",
            judged = CommandSpec.Judged.NEVER,
            help = "ends a trial and keeps the plugin: it serves all connections, and its jar goes to deploy/",
            arguments = "NAME: the plugin on trial, as in plugin:list",
            example = "plugin:keep com.example.masking",
            console = Need.OWNER,
            auditedWords = CommandSpec.ALL_WORDS)
    public Details keep(Invocation call) {
        String name = call.word(0);
        return done(call, name, present().keep(name, caller(call)));
    }

    @Command(
            name = "plugin:remove",
            help = "ends a plugin's trial, or removes a deployed plugin and renames its jar in deploy/",
            arguments = {
                "NAME: its symbolic name or the name of its file, as in plugin:list",
                "[--cluster]: removes all its versions from all brokers, also from those that come back later",
                "[--force]: as --yes, and even if the plugin objects or its previous version does not start",
                CONTROLLERS,
                RolloutCommands.SKIP,
                "[--dry-run]: shows what the removal would lose, and changes nothing"
            },
            example = "plugin:remove com.example.masking",
            details = "`--controllers` and `--skip` need `--cluster`. See docs/operate/rollout.md.",
            console = Need.OWNER,
            httpOptions = {"--cluster", "--skip", "--force", "--dry-run"},
            auditedWords = CommandSpec.ALL_WORDS)
    public Details remove(Invocation call) {
        String name = call.word(0);
        if (!call.has("--force") && (call.has("--cluster") || !hasAnotherVersion(name))) {
            requireNoObjection(call, name, List.of());
        }
        if (call.has("--cluster")) {
            boolean isRecorded = Stream.ofNullable(record)
                    .flatMap(known -> known.entries().stream())
                    .anyMatch(entry ->
                            entry.subject().equals(name) && !entry.digest().equals(RolloutKind.REMOVAL));
            return rollOut(
                    call,
                    isRecorded
                            ? Map.of(RolloutKind.REMOVAL, name, RolloutKind.RECORDED, "")
                            : Map.of(RolloutKind.REMOVAL, name));
        }
        for (String option : List.of("--controllers", "--skip")) {
            if (call.has(option)) {
                throw new IllegalArgumentException("option=" + option + " needs --cluster");
            }
        }
        List<Plugins.Plugin> named = text().named(name);
        if (!named.isEmpty() && named.stream().allMatch(one -> one.reason().startsWith(ManualBundles.REASON))) {
            throw new IllegalArgumentException(
                    "plugin=" + name + " was " + named.get(0).reason());
        }
        List<String> losses = present().removalLosses(name, false).join();
        if (!call.has("--dry-run")) {
            return done(call, name, present().remove(name, caller(call), call.has("--force")))
                    .withLosses(losses);
        }
        if (named.isEmpty() && losses.isEmpty() && call.isUsersDryRun()) {
            throw new IllegalArgumentException("no plugin: name=" + name + "; plugin:list shows all");
        }
        return Details.message("plugin=" + name + " would be removed").withLosses(losses);
    }

    @Command(
            name = "plugin:rollout",
            judged = CommandSpec.Judged.NEVER,
            help =
                    "deploys plugins, libraries and .cfg files together on one broker at a time, and rolls all back if errors or latency rise",
            arguments = {
                "PLUGIN...: the path of a jar, folder, Java file or .cfg file, or the name of a plugin that is live on this node",
                CONTROLLERS,
                RolloutCommands.FOR,
                RolloutCommands.MAX_ERRORS,
                RolloutCommands.MAX_LATENCY,
                RolloutCommands.SKIP,
                RolloutCommands.ALLOW_IDLE,
                RolloutCommands.DRY_RUN
            },
            example = "plugin:rollout Checked.java Checked.cfg text-2.0.0.jar --for 1m",
            details = "See docs/operate/rollout.md.")
    public Details rollout(Invocation call) {
        return rollouts.run(
                call,
                RolloutKind.PLUGIN,
                Map.of(RolloutKind.PLUGIN, RolloutFiles.of(call, present().list())),
                call.has("--controllers"));
    }

    @Command(
            name = "plugin:undo",
            help = "takes back a plugin's last rollout or removal: all brokers get the version of the rollout before",
            arguments = {
                "NAME: the plugin's name, as in plugin:list",
                CONTROLLERS,
                RolloutCommands.SKIP,
                RolloutCommands.DRY_RUN
            },
            example = "plugin:undo com.example.masking --dry-run",
            details = "A second undo takes the first back. See docs/operate/rollout.md#roll-back-a-finished-rollout.")
    public Details undo(Invocation call) {
        return rollOut(call, Map.of(RolloutKind.UNDO, call.word(0)));
    }

    /** Whether the removal of one version leaves another that can serve. */
    private boolean hasAnotherVersion(String name) {
        return text().named(name).stream()
                        .limit(1)
                        .flatMap(one -> text().named(one.name()).stream())
                        .filter(one -> one.state() != Plugins.State.BROKEN && one.state() != Plugins.State.LEAVING)
                        .count()
                > 1;
    }

    private Details done(Invocation call, String subject, CompletableFuture<Outcome> order) {
        ProgressWaiter waiter = new ProgressWaiter(call.console(), () -> text().states(subject), PROGRESS);
        Outcome outcome = waiter.until(order, "the operation continues, plugin:list and change:list show its result");
        if (!outcome.isDone()) {
            throw new IllegalArgumentException(outcome.text());
        }
        return Details.message(outcome.text());
    }

    PluginText text() {
        Map<String, List<FilterRow>> filters = new TreeMap<>();
        ByRole.sorted(dispatchers).forEach((role, view) -> filters.put(role, view.filterRows()));
        return new PluginText(present().list(), filters, Hangs.all());
    }

    private static Requester caller(Invocation call) {
        return new Requester(call.caller().user(), call.caller().source());
    }

    Plugins present() {
        return LateServices.require(plugins, "there are no plugins yet");
    }
}
