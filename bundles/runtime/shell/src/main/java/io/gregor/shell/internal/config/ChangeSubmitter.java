package io.gregor.shell.internal.config;

import io.gregor.internal.change.EntryContext;
import io.gregor.internal.change.Journal;
import io.gregor.internal.change.ListenerConfig;
import io.gregor.internal.change.LiveConfig;
import io.gregor.internal.change.LiveConfig.JournalEntry;
import io.gregor.internal.change.LiveConfig.Proposal;
import io.gregor.internal.change.NodeReconfigurable;
import io.gregor.internal.node.NodeConfig;
import io.gregor.internal.transport.ListenerState;
import io.gregor.internal.transport.TransportView;
import io.gregor.shared.keys.ListenerLayoutKeys;
import io.gregor.shared.listener.ClusterListener;
import io.gregor.shared.secrets.PluginKeys;
import io.gregor.shell.internal.brokers.ClusterAccess;
import io.gregor.shell.internal.brokers.FilledTopics;
import io.gregor.shell.internal.change.ChangeProgress;
import io.gregor.shell.internal.change.JournalText;
import io.gregor.shell.internal.change.Preview;
import io.gregor.shell.internal.change.StepGroup;
import io.gregor.shell.internal.command.Caller;
import io.gregor.shell.internal.command.Invocation;
import io.gregor.shell.internal.command.LateServices;
import io.gregor.shell.internal.login.LockOutWarnings;
import io.gregor.shell.internal.outcome.CutOffs;
import io.gregor.shell.internal.output.Address;
import io.gregor.shell.internal.output.Details;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.metadata.KRaftMetadataCache;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/**
 * Submits the settings that a command changes to {@code LiveConfig}, and waits until the change is in effect and its follow-up work, such as a
 * drain, has ended. Without that wait, a script's next command could still meet the old settings. Shared: any thread.
 */
@Component(service = ChangeSubmitter.class)
public final class ChangeSubmitter {
    /** The help text of the option {@code --stepwise}. Each command appends its own example. */
    public static final String STEPWISE = "[--stepwise]: lets a thread count go below half or above double,"
            + " in steps that a single change:undo rolls back; for example ";

    /** The names of the fields in the JSON output of a command that changes settings. */
    public static final String JSON = "change dryRun changes{key before after difference stored} message";

    private static final Duration PROGRESS = Duration.ofMillis(500);

    private final NodeConfig fixed;
    private final ClusterAccess cluster;
    private final ListenerChanges listeners;
    private final LockOutWarnings lockOuts;
    private final CutOffs cutOffs;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile @Nullable ListenerConfig listenerConfig;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile @Nullable LiveConfig live;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile @Nullable Journal journal;

    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    volatile List<TransportView> transports = List.of();

    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    volatile List<NodeReconfigurable> parts = List.of();

    @Reference(target = "(view=applied)", cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile @Nullable KRaftMetadataCache metadata;

    /** Called by Declarative Services. */
    @Activate
    public ChangeSubmitter(
            @Reference NodeConfig fixed,
            @Reference ClusterAccess cluster,
            @Reference ListenerChanges listeners,
            @Reference LockOutWarnings lockOuts,
            @Reference CutOffs cutOffs) {
        this.cutOffs = cutOffs;
        this.lockOuts = lockOuts;
        this.listeners = listeners;
        this.fixed = fixed;
        this.cluster = cluster;
    }

    /**
     * Returns the service that reads and changes the node's dynamic settings.
     *
     * @throws IllegalArgumentException if the service is not registered yet
     */
    public LiveConfig live() {
        LiveConfig present = live;
        if (present == null) {
            throw new IllegalArgumentException("settings cannot be changed or shown yet: the node has not read its own"
                    + " from the metadata log, node:show shows when its roles are ready");
        }
        return present;
    }

    /** Returns the service for dynamic settings, or an empty value if the node has not yet read its settings from the metadata log. */
    public Optional<LiveConfig> liveIfRead() {
        return Optional.ofNullable(live);
    }

    /** Returns a snapshot of the settings. */
    public CurrentSettings current() {
        return CurrentSettings.of(live(), live().reloaded().orElse(fixed), PluginKeys.of(parts));
    }

    /** Describes the records that a shorter retention would delete. The list is empty if the affected topics hold no records. */
    List<String> losses(ShorterRetention retention) {
        return retention.losses(new FilledTopics(cluster));
    }

    /**
     * Finds out which records and secrets a change would delete, and which clients its limits would stop, because the node does not check that when it prepares the change. This method
     * compares with the current settings, so it must be called before the change.
     *
     * @return a function that adds the warnings and the losses to the command's output
     */
    private UnaryOperator<Details> judge(Caller caller, LiveConfig.Scope scope, Map<String, @Nullable String> values) {
        CurrentSettings before = current();
        ShorterRetention retention = retentionWarning().ofChange(scope, values);
        List<String> losses = Stream.concat(
                        losses(retention).stream(),
                        LostSecrets.of(before.stored(scope), values, before.plugins()::isPassword).stream())
                .toList();
        Optional<MetadataImage> image = cluster.imageIfReady();
        CutOffs.Findings stopped = cutOffs.ofSettings(
                values,
                topic -> image.filter(known -> known.configs()
                                .configMapForResource(new ConfigResource(ConfigResource.Type.TOPIC, topic))
                                .containsKey(TopicConfig.MAX_MESSAGE_BYTES_CONFIG))
                        .isPresent(),
                node -> scope == LiveConfig.Scope.CLUSTER || node == fixed.nodeId());
        return result -> stopped.addTo(
                retention.warnings().isEmpty() && losses.isEmpty()
                        ? result
                        : result.withWarnings(retention.warnings()).withLosses(losses),
                caller);
    }

    /**
     * Returns a checker that warns when a change shortens the retention and so deletes records. The checker compares with the settings that are in
     * effect now, so this method must be called before the change.
     */
    BrokerRetentionWarning retentionWarning() {
        return new BrokerRetentionWarning(current(), cluster.imageIfReady().orElse(null));
    }

    /**
     * Applies an edit of settings, and honours the options {@code --dry-run}, {@code --stepwise} and {@code --skip}. While this method waits for the
     * result, it prints how many connections each draining listener has left.
     *
     * @return the changed values, the report of follow-up work such as a drain, and the nodes whose own values override a new cluster default
     * @throws IllegalArgumentException if the edit is refused; the message has the reason
     */
    public Details apply(Invocation call, ConfigEdit edit) {
        return apply(call, edit, isOfClusterListener(edit.values()));
    }

    /**
     * Applies an edit of a thread count. One change may at most halve or double a broker's current count, and the counts of the brokers may differ.
     * For a cluster default, every broker therefore checks the new count before the change is stored.
     */
    public Details resize(Invocation call, ConfigEdit edit) {
        return apply(call, edit, edit.change().scope() == LiveConfig.Scope.CLUSTER);
    }

    private Details apply(Invocation call, ConfigEdit edit, boolean asksBrokers) {
        Proposal proposal = CheckedChanges.of(call.caller(), edit, call.has("--dry-run"));
        UnaryOperator<Details> judged = judge(call.caller(), proposal.scope(), proposal.values());
        return withHiddenDefaults(
                judged.apply(submit(call, edit, proposal, asksBrokers)), proposal.scope(), proposal.values());
    }

    private Details withHiddenDefaults(Details result, LiveConfig.Scope scope, Map<String, @Nullable String> values) {
        KRaftMetadataCache cache = metadata;
        List<String> warnings = scope == LiveConfig.Scope.CLUSTER && cache != null
                ? new HiddenDefaults(cache.currentImage()).warnings(values)
                : List.of();
        return warnings.isEmpty() ? result : result.withWarnings(warnings);
    }

    private Details submit(Invocation call, ConfigEdit edit, Proposal proposal, boolean asksBrokers) {
        if (call.has("--stepwise")) {
            StepPlan plan = StepPlan.of(proposal, current());
            if (plan.steps().size() > 1) {
                Journal present = LateServices.require(journal, "the journal is not open");
                return change(
                        call,
                        asksBrokers,
                        plan.steps().get(0).values(),
                        proposal.values(),
                        () -> new StepwiseChange(live(), changeProgress(call)).apply(plan, edit.preview(), present));
            }
        }
        LiveConfig config = live();
        ChangeEffect effect = new ChangeEffect(proposal, current());
        if (effect.isNone(config.notApplied())) {
            return ChangeProgress.unchanged(proposal.isDryRun());
        }
        List<String> warnings = new ArrayList<>(
                listeners.warnings(edit.change(), config.reloaded().orElse(fixed)));
        warnings.addAll(edit.lostPasswords());

        Details result = change(
                call,
                asksBrokers,
                proposal.values(),
                proposal.values(),
                () -> changeProgress(call)
                        .until(
                                config.change(unlessOvertaken(proposal, edit)),
                                proposal.isDryRun(),
                                number -> edit.preview(),
                                () -> effect.inKafkasKeys(edit.change())
                                        .verdict(config.current(), config.notApplied())));
        return warnings.isEmpty() ? result : result.withWarnings(warnings);
    }

    /** Returns the proposal unchanged, or throws if the edit concerns a cluster-wide listener that another command has changed since the edit was computed. */
    private Proposal unlessOvertaken(Proposal proposal, ConfigEdit edit) {
        Map<String, String> then = edit.change().before().cluster();
        for (String name : ClusterListener.names(proposal.values().keySet())) {
            if (!ClusterListener.of(name, then)
                    .equals(ClusterListener.of(name, live().stored(LiveConfig.Scope.CLUSTER)))) {
                throw new IllegalArgumentException(
                        "refused, nothing was changed: another command has just changed listener=" + name
                                + ", listener:list --cluster shows it");
            }
        }
        return proposal;
    }

    private static boolean isOfClusterListener(Map<String, @Nullable String> values) {
        return values.keySet().stream().anyMatch(ListenerLayoutKeys::isOfCluster);
    }

    /**
     * Runs a change, and adds to its output a warning about the clients that can no longer log in.
     *
     * @param asksBrokers whether all brokers must check the change beforehand, and confirm afterwards that the change is in effect
     * @param first the values that the brokers check, which are those of the first step if the change has several steps
     * @param last the final values, which the brokers confirm
     */
    private Details change(
            Invocation call,
            boolean asksBrokers,
            Map<String, @Nullable String> first,
            Map<String, @Nullable String> last,
            Supplier<Details> change) {
        Details result = asksBrokers ? listeners.change(call, first, last, change) : change.get();
        return lockOuts.addTo(result, call.caller());
    }

    /**
     * Changes cluster defaults on behalf of a plugin's shell command. Only the node's own user may set a value that contains a config provider's
     * variable, because the node would resolve that variable with its own access to files and secrets.
     */
    public Details changeCluster(
            Caller caller, Map<String, @Nullable String> values, Map<String, String> notes, boolean isDryRun) {
        if (caller.context().isPresent()
                && values.values().stream().anyMatch(value -> value != null && value.contains("${"))) {
            throw new IllegalArgumentException("only the node's own user may set a value with ${");
        }
        UnaryOperator<Details> judged = judge(caller, LiveConfig.Scope.CLUSTER, values);
        LiveConfig.Outcome outcome = new ChangeProgress(Invocation.nowhere(), () -> "", PROGRESS)
                .finish(
                        live().change(new Proposal(
                                caller.user(),
                                caller.source(),
                                LiveConfig.Scope.CLUSTER,
                                values,
                                isDryRun,
                                EntryContext.merged(caller.notes(), notes))),
                        isDryRun);

        Details result = Details.message(
                isDryRun
                        ? "dry run: it can be done, nothing was changed"
                        : "changed on all nodes; change:undo " + outcome.number() + " takes it back");
        return lockOuts.addTo(judged.apply(ChangeProgress.warned(result, outcome)), caller);
    }

    /**
     * Undoes the change that has the given number in the journal of changes.
     *
     * @param entries this node's journal, newest first, which shows whether the change is one of the steps of a {@code --stepwise} command
     */
    public Details undo(Invocation call, long number, List<JournalEntry> entries) {
        boolean isDryRun = call.has("--dry-run");
        LiveConfig config = live();
        Caller caller = call.caller();
        Map<String, @Nullable String> restored = LateServices.require(listenerConfig, "no change can be undone")
                .undoValues(number)
                .join();
        CheckedChanges.checkUndo(caller, journal(), number, restored, isDryRun);
        Optional<StepGroup> steps = StepGroup.of(entries, number);
        Optional<JournalEntry> entry = steps.map(StepGroup::entry)
                .or(() ->
                        journal().stream().filter(one -> one.number() == number).findFirst());
        LiveConfig.Scope scope = entry.map(JournalEntry::scope).orElse(LiveConfig.Scope.NODE);
        UnaryOperator<Details> judged = judge(
                caller,
                scope,
                steps.map(group -> CheckedChanges.reversed(group.entry())).orElse(restored));
        if (steps.isPresent()) {
            Details result = new StepwiseChange(config, changeProgress(call)).undo(steps.get(), caller, isDryRun);
            JournalEntry first = steps.get().open().get(steps.get().open().size() - 1);
            return withHiddenDefaults(judged.apply(result), first.scope(), CheckedChanges.reversed(first));
        }

        Preview reversed = isDryRun ? new JournalText(journal()).reversed(number) : Preview.none();
        Details result = change(
                call,
                isOfClusterListener(restored),
                restored,
                restored,
                () -> changeProgress(call)
                        .until(
                                config.undo(number, caller.user(), caller.source(), isDryRun, caller.notes()),
                                isDryRun,
                                made -> isDryRun ? reversed : changed(made)));
        return withHiddenDefaults(judged.apply(result), scope, restored);
    }

    /** Returns the recorded changes, newest first. */
    public List<JournalEntry> journal() {
        return live().journal();
    }

    private Preview changed(long number) {
        return new JournalText(journal()).values(number);
    }

    private ChangeProgress changeProgress(Invocation call) {
        ChangeProgress progress = new ChangeProgress(call.console(), this::draining, PROGRESS);
        return call.has("--cluster") ? progress.ofCluster() : progress;
    }

    private String draining() {
        return transports.stream()
                .flatMap(transport -> transport.listeners().stream())
                .filter(row -> row.state() == ListenerState.DRAINING)
                .map(row -> "draining: listener=" + row.name() + " address=" + new Address(row.host(), row.port())
                        + " connections=" + row.connections())
                .collect(Collectors.joining("\n"));
    }
}
