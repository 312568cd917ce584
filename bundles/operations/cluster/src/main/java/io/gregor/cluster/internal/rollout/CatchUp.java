package io.gregor.cluster.internal.rollout;

import io.gregor.internal.cluster.ClusterNode;
import io.gregor.internal.cluster.Peers;
import io.gregor.internal.rollout.Change;
import io.gregor.internal.rollout.RolloutTerms;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Brings rollouts to the nodes that have missed them. A {@link CatchUpRound} runs after each rollout and each change of
 * a registration, and again while it leaves work. A node without revisions does nothing. Shared: any thread.
 */
public final class CatchUp {
    /** The name of the {@link io.gregor.internal.cluster.PeerOperation}. */
    public static final String OPERATION = "catch-up";

    static final long MAX_PAUSE_MS = 300_000;

    private static final Logger LOGGER = LoggerFactory.getLogger(CatchUp.class);
    private static final long FIRST_PAUSE_MS = 250;

    /** Earlier attempts often meet a node that starts or stops. */
    private static final int WARNED_ATTEMPT = 6;

    private final RolloutHost host;
    private final Peers peers;
    private final Registrations registrations;
    private final KeptRevisions revisions;
    private final AtomicBoolean isWatching = new AtomicBoolean();
    private final AtomicBoolean isRunning = new AtomicBoolean();
    private final Set<Integer> unsettled = ConcurrentHashMap.newKeySet();

    /** Counts the reasons for a round. Each ends the attempts for the one before. */
    private final AtomicLong reasons = new AtomicLong();

    public CatchUp(RolloutHost host, Peers peers, Registrations registrations, KeptRevisions revisions) {
        this.host = host;
        this.peers = peers;
        this.registrations = registrations;
        this.revisions = revisions;
    }

    KeptRevisions revisions() {
        return revisions;
    }

    /** Compares with all other nodes soon. */
    public void compare() {
        if (!revisions.inventory().kept().isEmpty()) {
            if (!isWatching.getAndSet(true)) {
                registrations.watch(this::changed);
            }
            changed(peers.nodes().stream()
                    .filter(node -> !node.isLocal())
                    .map(ClusterNode::id)
                    .collect(Collectors.toSet()));
        }
    }

    /** Ends the attempts, and keeps a later rollout from following the metadata. */
    public void close() {
        isWatching.set(true);
        reasons.incrementAndGet();
    }

    /** Numbers a rollout that this node leads; null if the change has no subject. Blocks for the skipped nodes. */
    @Nullable
    Revision next(String rollout, Change change, RolloutTerms terms) {
        String subject = change.content().get(Change.SUBJECT);
        if (subject == null) {
            return null;
        }
        long offset = registrations.offset();
        long timeMs = host.time().milliseconds();
        for (Revision earlier : revisions.inventory().kept()) {
            offset = Math.max(offset, earlier.offset());
            timeMs = Math.max(timeMs, earlier.timeMs() + 1);
        }
        Map<Integer, String> spared = round().ask(terms.skipped()::contains).stream()
                .collect(Collectors.toMap(node -> node, registrations::incarnation));
        return new Revision(
                change.kind(),
                subject,
                change.content().getOrDefault(Change.DIGEST, ""),
                rollout,
                terms,
                offset,
                timeMs,
                spared);
    }

    private void changed(Set<Integer> nodes) {
        if (peers.nodes().stream().anyMatch(node -> node.isLocal() && nodes.contains(node.id()))) {
            revisions.doubt(revision -> true); // this node may have been away
        }
        unsettled.addAll(nodes);
        schedule(reasons.incrementAndGet(), 0);
    }

    private void schedule(long reason, int attempt) {
        host.later(Math.min(MAX_PAUSE_MS, FIRST_PAUSE_MS << Math.min(attempt, 20)), () -> {
            if (reason != reasons.get()) {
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
        return new CatchUpRound(host, peers, registrations, revisions);
    }
}
