package io.gregor.cluster.internal.previous;

import io.gregor.cluster.internal.recorded.RecordKeeper;
import io.gregor.cluster.internal.recorded.RecordMetadata;
import io.gregor.cluster.internal.rollout.Missed;
import io.gregor.cluster.internal.rollout.NodeRollouts;
import io.gregor.cluster.internal.rollout.RolloutHost;
import io.gregor.internal.cluster.ClusterNode;
import io.gregor.internal.cluster.PeerOperation;
import io.gregor.internal.cluster.Peers;
import io.gregor.internal.rollout.LocalPlugins;
import io.gregor.internal.rollout.RolloutKind;
import io.gregor.shared.payload.JsonPayload;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Brings rollouts to the nodes that have missed them, while some node runs release 0.4. A {@link CatchUpRound} runs after each rollout and each change of
 * a registration, and again while it leaves work. A node without revisions does nothing. Shared: any thread.
 */
public final class CatchUp implements PeerOperation {
    /** The name of the {@link PeerOperation}. */
    public static final String OPERATION = "catch-up";

    /** With this operation, a starting broker of release 0.4 asks whether to wait for the guard rails. */
    public static final String GUARDRAILS_OPERATION = "node.guardrails";

    public static final long MAX_PAUSE_MS = 300_000;

    private static final Logger LOGGER = LoggerFactory.getLogger("io.gregor.cluster.internal.rollout.CatchUp");
    private static final long FIRST_PAUSE_MS = 250;

    /** Earlier attempts often meet a node that starts or stops. */
    private static final int WARNED_ATTEMPT = 6;

    private static final String GUARDRAILS = "io.gregor.guardrails";

    private final RolloutHost host;
    private final Peers peers;
    private final RecordMetadata metadata;
    private final NodeRollouts rollouts;
    private final Confirmations revisions;
    private final AtomicBoolean isRunning = new AtomicBoolean();
    private final Set<Integer> unsettled = ConcurrentHashMap.newKeySet();

    /** Counts the reasons for a round. Each ends the attempts for the one before. */
    private final AtomicLong reasons = new AtomicLong();

    private volatile boolean isClosed;

    public CatchUp(RolloutHost host, Peers peers, RecordKeeper keeper, NodeRollouts rollouts) {
        this.host = host;
        this.peers = peers;
        this.metadata = keeper.metadata();
        this.rollouts = rollouts;
        this.revisions = new Confirmations(keeper.applied());
        if (keeper.hasSecret()) {
            metadata.watch(this::changed);
            rollouts.afterEnd(this::compare);
            compare();
        }
    }

    /** Ends the attempts. */
    public void close() {
        isClosed = true;
        reasons.incrementAndGet();
    }

    /** Whether another broker has got the guard rails from a rollout that this one has missed. It blocks for the answers. */
    public boolean lacksGuardrails() {
        Inventory own = revisions.inventory();
        return !metadata.olderNodes().isEmpty()
                && !runsGuardrails()
                && round().ask(node -> true).stream()
                        .flatMap(other -> other.kept().stream())
                        .anyMatch(one -> one.subject().equals(GUARDRAILS) && !one.removes() && own.lacks(one));
    }

    private boolean runsGuardrails() {
        List<LocalPlugins.Wanted> any =
                List.of(new LocalPlugins.Wanted(GUARDRAILS, RolloutKind.REMOVAL, List.of(), ""));
        return host.plugins().compare(any).values().stream()
                .anyMatch(one -> !one.version().isEmpty());
    }

    @Override
    public boolean needsSecret(String operation) {
        return !operation.equals(GUARDRAILS_OPERATION);
    }

    @Override
    public CompletableFuture<byte[]> run(String operation, int callerId, byte[] payload) {
        if (operation.equals(GUARDRAILS_OPERATION)) {
            return CompletableFuture.completedFuture(new byte[] {(byte) (runsGuardrails() ? 1 : 0)});
        }
        CatchUpCall call = JsonPayload.read(payload, CatchUpCall.class);
        revisions.doubt(call.own()::hasLater);
        CatchUpCall.Missed missed = call.missed();
        if (missed != null && revisions.inventory().lacks(missed.revision())) {
            String refusal = rollouts.catchUp(
                            List.of(new Missed(List.of(missed.revision()), missed.change(), OptionalInt.of(callerId))))
                    .get(missed.revision().rollout());
            if (refusal != null) {
                throw new IllegalArgumentException(refusal);
            }
            compare();
        }
        return CompletableFuture.completedFuture(JsonPayload.write(revisions.inventory()));
    }

    private void compare() {
        changed(peers.nodes().stream()
                .filter(node -> !node.isLocal())
                .map(ClusterNode::id)
                .collect(Collectors.toSet()));
    }

    private void changed(Set<Integer> nodes) {
        if (peers.nodes().stream().anyMatch(node -> node.isLocal() && nodes.contains(node.id()))) {
            revisions.doubt(revision -> true); // this node may have been away
        }
        if (!isClosed
                && !metadata.olderNodes().isEmpty()
                && !revisions.inventory().kept().isEmpty()) {
            unsettled.addAll(nodes);
            schedule(reasons.incrementAndGet(), 0);
        }
    }

    private void schedule(long reason, int attempt) {
        host.later(Math.min(MAX_PAUSE_MS, FIRST_PAUSE_MS << Math.min(attempt, 20)), () -> {
            if (reason != reasons.get() || metadata.olderNodes().isEmpty()) {
                return;
            }
            if (isRunning.getAndSet(true)) {
                schedule(reason, attempt);
            } else if (!settle(attempt)) {
                schedule(reason, attempt + 1);
            }
        });
    }

    private boolean settle(int attempt) {
        Set<Integer> taken = Set.copyOf(unsettled);
        unsettled.removeAll(taken);
        try {
            Map<Integer, String> left = round().run(taken, attempt);
            unsettled.addAll(left.keySet());
            if (attempt == WARNED_ATTEMPT) {
                left.forEach((node, why) ->
                        LOGGER.warn("a node may lack what was rolled out: node={} reason={}", node, why));
            }
            return left.isEmpty();
        } catch (RuntimeException fault) {
            LOGGER.warn("rollouts cannot be compared with those of the other nodes, retrying", fault);
            unsettled.addAll(taken);
            return false;
        } finally {
            isRunning.set(false);
        }
    }

    private CatchUpRound round() {
        return new CatchUpRound(host, peers, metadata, revisions);
    }
}
