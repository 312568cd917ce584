package io.gregor.shell.internal.status;

import io.gregor.internal.cluster.PeerOperation;
import io.gregor.internal.dispatch.TopicGuards;
import io.gregor.internal.metadata.ServedMetadata;
import io.gregor.internal.node.NodeConfig;
import io.gregor.internal.node.Readiness;
import io.gregor.internal.plugin.Plugins;
import io.gregor.internal.status.Condition;
import io.gregor.internal.status.StatusSource;
import io.gregor.shared.payload.JsonPayload;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.raft.RaftManager;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/** Tells this node's {@link NodeState} to the node that runs {@code cluster:status}. Shared: any thread. */
@Component(
        service = {OwnState.class, PeerOperation.class},
        property = PeerOperation.NAME + "=" + OwnState.OPERATION)
public final class OwnState implements PeerOperation {
    static final String OPERATION = "node.conditions";

    private final int nodeId;
    private final Readiness readiness;
    private final NodeChecks checks;
    private final ProvidedStatus provided;

    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    volatile List<StatusSource> sources = List.of();

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile @Nullable RaftManager<?> raft;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile @Nullable TopicGuards guards;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC, target = "(role=broker)")
    volatile @Nullable ServedMetadata metadata;

    /** Called by Declarative Services. */
    @Activate
    public OwnState(
            @Reference NodeConfig config,
            @Reference Readiness readiness,
            @Reference NodeChecks checks,
            @Reference ProvidedStatus provided) {
        this.nodeId = config.nodeId();
        this.readiness = readiness;
        this.checks = checks;
        this.provided = provided;
    }

    /** Needs no secret, because the call only reads, and a cluster without a secret needs a status too. */
    @Override
    public boolean needsSecret(String operation) {
        return false;
    }

    @Override
    public CompletableFuture<byte[]> run(String operation, int callerId, byte[] payload) {
        return CompletableFuture.completedFuture(JsonPayload.write(read()));
    }

    /** Runs all checks. One that fails is named, and does not take the others with it. */
    NodeState read() {
        Readiness.State state = readiness.state();
        List<CompletableFuture<ProvidedLines>> ofPlugins = state.isReady() ? provided.ask() : List.of();
        List<StatusSource> all = new ArrayList<>(sources);
        all.add(() -> here(checks.conditions(state)));
        if (state.isReady()) {
            all.add(() -> here(missingFilters()));
        }
        List<Condition> found = new ArrayList<>();
        List<String> unasked = new ArrayList<>();
        for (StatusSource source : all) {
            try {
                found.addAll(source.conditions());
            } catch (RuntimeException fault) {
                unasked.add("a check has failed: " + fault.getClass().getName());
            }
        }
        for (CompletableFuture<ProvidedLines> answer : ofPlugins) {
            found.addAll(answer.join().conditions());
            unasked.addAll(answer.join().unasked());
        }
        String unready = state.isReady()
                ? ""
                : state.text() + checks.obstacle(state).map(line -> "; " + line).orElse("");
        return new NodeState(unready, quorumLeader(), found, livePlugins(), unasked);
    }

    private List<Condition> here(List<Condition> conditions) {
        return conditions.stream().map(one -> one.at(nodeId)).toList();
    }

    private List<Condition> missingFilters() {
        TopicGuards filters = guards;
        ServedMetadata served = metadata;
        return filters == null || served == null ? List.of() : PluginRules.missingFilters(filters, served.image());
    }

    private @Nullable Integer quorumLeader() {
        RaftManager<?> manager = raft;
        OptionalInt leader = manager == null
                ? OptionalInt.empty()
                : manager.client().leaderAndEpoch().leaderId();
        return leader.isPresent() ? leader.getAsInt() : null;
    }

    private @Nullable List<NodeState.LivePlugin> livePlugins() {
        Plugins plugins = checks.plugins;
        return plugins == null
                ? null
                : plugins.list().stream()
                        .filter(one -> one.state() == Plugins.State.LIVE)
                        .map(one ->
                                new NodeState.LivePlugin(one.name(), one.origin() == Plugins.Origin.RUNNING_RELEASE))
                        .toList();
    }
}
