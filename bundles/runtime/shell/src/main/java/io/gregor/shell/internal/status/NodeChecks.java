package io.gregor.shell.internal.status;

import static io.gregor.internal.status.Condition.Level.CRITICAL;
import static io.gregor.internal.status.Condition.Level.WARNING;

import io.gregor.internal.change.LiveConfig;
import io.gregor.internal.dispatch.DispatchView;
import io.gregor.internal.dispatch.FilterRow;
import io.gregor.internal.metadata.QuorumMember;
import io.gregor.internal.metadata.ServedMetadata;
import io.gregor.internal.node.HeapBudget;
import io.gregor.internal.node.NodeConfig;
import io.gregor.internal.node.Readiness;
import io.gregor.internal.node.Role;
import io.gregor.internal.plugin.Hangs;
import io.gregor.internal.plugin.Plugins;
import io.gregor.internal.security.Certificates;
import io.gregor.internal.status.Condition;
import io.gregor.internal.storage.DirectoryRow;
import io.gregor.internal.storage.LogDirectories;
import io.gregor.internal.transport.ListenerState;
import io.gregor.internal.transport.TransportView;
import io.gregor.shared.keys.GregorConfigs;
import io.gregor.shared.listener.AcceptedProtocols;
import io.gregor.shared.listener.Waiting;
import io.gregor.shared.text.Printable;
import io.gregor.shared.tls.SslEngineChoice;
import io.gregor.shared.topics.IgnoredGuards;
import io.gregor.shell.internal.command.ByRole;
import java.io.File;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.kafka.common.utils.Time;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/**
 * Collects what is wrong on this node, for {@code node:status} and {@code cluster:status}. It asks the services that
 * also feed the metrics. Shared: any thread.
 */
@Component(service = NodeChecks.class)
public final class NodeChecks {
    /** The check for settings. Its texts may quote values. */
    static final String SETTING = "setting";

    private static final long DISK_LIMIT_MS = 1_500;

    private final SharedCall<List<Condition>> fullDisks = new SharedCall<>(this::measureDisks, Time.SYSTEM);

    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    volatile List<Map.Entry<Map<String, Object>, TransportView>> transports = List.of();

    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    volatile List<DispatchView> dispatchers = List.of();

    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    volatile List<Certificates> certificates = List.of();

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile @Nullable QuorumMember member;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile @Nullable HeapBudget heap;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile @Nullable LiveConfig config;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile @Nullable NodeConfig start;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile @Nullable ServedMetadata metadata;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile @Nullable Plugins plugins;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile @Nullable LogDirectories directories;

    /** Returns the conditions without a node. Most checks wait until the node is ready, because a start would trip them. */
    List<Condition> conditions(Readiness.State state) {
        List<Condition> found = new ArrayList<>();
        transports.stream()
                .flatMap(one -> one.getValue().listeners().stream())
                .filter(row -> row.state() == ListenerState.WAITING)
                .forEach(row -> found.add(Condition.of(
                        CRITICAL,
                        Differences.LISTENER,
                        row.name(),
                        Waiting.problem(row.name(), row.cause()),
                        "listener:list")));
        Optional.ofNullable(config)
                .map(LiveConfig::warnings)
                .orElse(List.of())
                .forEach(line -> found.add(Condition.of(WARNING, SETTING, "", line, "config:show")));
        Optional.ofNullable(config)
                .flatMap(LiveConfig::journalProblem)
                .ifPresent(line -> found.add(Condition.of(WARNING, "journal", "", line, "change:list")));
        found.addAll(PluginRules.ofHangs(Hangs.all()));
        Optional.ofNullable(member)
                .flatMap(QuorumMember::otherQuorum)
                .ifPresent(line ->
                        found.add(Condition.of(CRITICAL, NodeRules.QUORUM, "other", Printable.of(line), "node:show")));
        Optional.ofNullable(metadata)
                .flatMap(served -> RecoveryRules.waiting(served.image()))
                .ifPresent(found::add);
        Optional.ofNullable(config).flatMap(live -> openPort(live.current())).ifPresent(found::add);
        if (state.isReady()) {
            addDisks(found);
            Optional.ofNullable(member)
                    .flatMap(QuorumMember::missingVote)
                    .ifPresent(line -> found.add(Condition.of(WARNING, NodeRules.QUORUM, "", line, "node:show")));
            addPlugins(found);
            Optional.ofNullable(config).flatMap(this::outdatedFile).ifPresent(found::add);
            Optional.ofNullable(config).ifPresent(live -> addSettings(live, found));
            Optional.ofNullable(heap)
                    .map(HeapBudget::warnings)
                    .orElse(List.of())
                    .forEach(line -> found.add(Condition.of(WARNING, "heap", "", line, "node:show")));
            certificates.forEach(some -> found.addAll(CertificateRules.of(some.rows(), Time.SYSTEM.milliseconds())));
        }
        return found;
    }

    /** Returns a known mistake that keeps a starting node from its quorum. */
    Optional<String> obstacle(Readiness.State state) {
        return Optional.ofNullable(member)
                .filter(known -> state.phase() == Readiness.Phase.STARTING)
                .flatMap(QuorumMember::obstacle)
                .map(Printable::of);
    }

    /** Returns the names of the broker's listeners that cannot open. */
    List<String> waitingListeners() {
        return Optional.ofNullable(ByRole.sorted(transports).get(Role.BROKER.property()))
                .map(Waiting::names)
                .orElse(List.of());
    }

    private static Optional<Condition> openPort(NodeConfig now) {
        String name = now.controllerListeners().getFirst().value();
        return Optional.of(AcceptedProtocols.of(now))
                .filter(protocols -> protocols.isMoving() && now.roles().contains(Role.CONTROLLER))
                .flatMap(protocols -> protocols.all().stream()
                        .filter(AcceptedProtocols::hasTls)
                        .findFirst())
                .map(secured -> Condition.of(
                        WARNING,
                        Differences.LISTENER,
                        name,
                        "the controllers' port is still open to plain text; if no command is changing its protocol, run listener:set with the protocol that you want",
                        "listener:set " + name + " protocol=" + secured + " --cluster"));
    }

    /** A new disk would start with the protocol of the file. */
    private Optional<Condition> outdatedFile(LiveConfig live) {
        AcceptedProtocols now = AcceptedProtocols.of(live.current());
        String name = live.current().controllerListeners().getFirst().value();
        return live.reloaded()
                .or(() -> Optional.ofNullable(start))
                .map(file -> AcceptedProtocols.of(file).called())
                .filter(ofFile -> !now.isMoving() && ofFile != now.called())
                .map(ofFile -> Condition.of(
                        Condition.Level.NOTICE,
                        SETTING,
                        name,
                        "the file still gives the controllers " + ofFile
                                + ", so a new disk could not join; add the lines that this command prints",
                        "listener:set " + name + " protocol=" + now.called() + " --cluster"));
    }

    private void addDisks(List<Condition> found) {
        disks().stream().filter(DiskRules::isFailed).map(DiskRules::failed).forEach(found::add);
        found.addAll(fullDisks
                .result(0)
                .completeOnTimeout(List.of(DiskRules.SILENT), DISK_LIMIT_MS, TimeUnit.MILLISECONDS)
                .join());
    }

    private List<Condition> measureDisks() {
        return Stream.concat(
                        DiskRules.nearlyFull(disks(), File::new).stream(),
                        Optional.ofNullable(metadata)
                                .flatMap(served -> RecoveryRules.setAside(served.image(), disks()))
                                .stream())
                .toList();
    }

    private List<DirectoryRow> disks() {
        return Optional.ofNullable(directories).map(LogDirectories::rows).orElse(List.of());
    }

    private void addPlugins(List<Condition> found) {
        Optional.ofNullable(metadata)
                .flatMap(served -> IgnoredGuards.of(served.image()).alert())
                .ifPresent(line -> found.add(Condition.of(CRITICAL, "guard", "", line, "node:list")));
        Optional.ofNullable(plugins)
                .map(Plugins::list)
                .orElse(List.of())
                .forEach(one -> PluginRules.of(one).ifPresent(found::add));
        dispatchers.stream()
                .flatMap(view -> view.filterRows().stream())
                .filter(row -> row.state() == FilterRow.State.OUT)
                .map(PluginRules::disabled)
                .distinct()
                .forEach(found::add);
    }

    private static void addSettings(LiveConfig live, List<Condition> found) {
        String limits = GregorConfigs.PLUGIN_TIME_LIMITS_ENABLE_CONFIG;
        if (!live.current().values().getBoolean(limits)) {
            found.add(Condition.of(
                    WARNING,
                    SETTING,
                    "",
                    limits + "=false: a filter that hangs can stop this node; unset it after debugging",
                    "config:show " + limits));
        }
        live.current().roles().stream()
                .flatMap(role -> live.current().listeners(role).stream())
                .flatMap(listener -> SslEngineChoice.unmet(live.current(), listener.listener()).stream())
                .forEach(line -> found.add(
                        Condition.of(WARNING, SETTING, "", "TLS uses the JDK's engine: " + line, "listener:list")));
        List<String> keys = live.failedKeys();
        if (!keys.isEmpty()) {
            found.add(Condition.of(
                    WARNING,
                    SETTING,
                    "",
                    "stored settings are not applied: keys=" + keys + "; config:show says why",
                    "config:show"));
        }
    }
}
