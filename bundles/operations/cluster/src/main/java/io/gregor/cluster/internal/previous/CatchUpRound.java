package io.gregor.cluster.internal.previous;

import io.gregor.cluster.internal.call.CallFaults;
import io.gregor.cluster.internal.recorded.RecordMetadata;
import io.gregor.cluster.internal.recorded.Revision;
import io.gregor.cluster.internal.rollout.RolloutHost;
import io.gregor.internal.cluster.ClusterNode;
import io.gregor.internal.cluster.Peers;
import io.gregor.internal.node.Role;
import io.gregor.shared.payload.JsonPayload;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One comparison of a broker's revisions with those of other nodes. Owned by the thread that runs it.
 *
 * <p>A broker sends a revision only if it is confirmed: the broker has not been away since it got it, or such a broker
 * has it too, or all registered brokers have answered and none has a later one. So one that comes back with an older
 * revision sends nothing, also while those with the later one are down.
 */
final class CatchUpRound {
    private static final Duration BRIEF = Duration.ofSeconds(8);
    private static final Duration LONG = Duration.ofSeconds(90);

    private final RolloutHost host;
    private final Peers peers;
    private final RecordMetadata registrations;
    private final Confirmations revisions;
    private final ClusterNode local;
    private final Map<Integer, ClusterNode> others = new TreeMap<>();
    private final Map<Integer, Inventory> answers = new TreeMap<>();
    private final Map<Integer, String> left = new TreeMap<>();

    CatchUpRound(RolloutHost host, Peers peers, RecordMetadata registrations, Confirmations revisions) {
        this.host = host;
        this.peers = peers;
        this.registrations = registrations;
        this.revisions = revisions;
        List<ClusterNode> all = peers.nodes();
        local = all.stream().filter(ClusterNode::isLocal).findFirst().orElseThrow();
        all.stream().filter(node -> node.isGregor() && !node.isLocal()).forEach(node -> others.put(node.id(), node));
    }

    /** Asks the changed nodes, and the rest only if there is a reason. Returns why each node needs another attempt. */
    Map<Integer, String> run(Set<Integer> changed, int attempt) {
        if (!local.roles().contains(Role.BROKER) || local.isFenced()) {
            return left;
        }
        Inventory own = revisions.inventory();
        IntPredicate takesPart = node -> own.kept().stream().anyMatch(revision -> covers(revision, node));
        ask(takesPart.and(changed::contains));
        if (!own.confirmed().containsAll(own.kept())
                || own.kept().stream().anyMatch(one -> !lacking(one).isEmpty())) {
            ask(takesPart.and(node -> !changed.contains(node)));
            own.kept().forEach(revision -> spread(revision, attempt));
        }
        return left;
    }

    /** Asks those of the nodes that are not fenced. Returns all answers so far. */
    Collection<Inventory> ask(IntPredicate which) {
        Map<Integer, CompletableFuture<Inventory>> calls = new TreeMap<>();
        others.values().stream()
                .filter(node -> !node.isFenced() && which.test(node.id()))
                .forEach(node -> calls.put(node.id(), call(node.id(), null)));
        calls.forEach((node, call) -> guarded(node, () -> answers.put(node, call.join())));
        answers.values().forEach(other -> revisions.doubt(other::hasLater));
        return answers.values();
    }

    private void spread(Revision revision, int attempt) {
        if (answers.values().stream().anyMatch(other -> other.hasLater(revision))) {
            return;
        }
        List<Integer> senders = answering(other -> other.confirms(revision))
                .filter(this::isBroker)
                .toList();
        List<Integer> silent = others.keySet().stream()
                .filter(node -> isBroker(node) && !answers.containsKey(node))
                .toList();
        if (!senders.isEmpty() || silent.isEmpty()) {
            revisions.confirm(revision);
        }
        // The senders take turns, so that a node does not get the same jar from all at once.
        boolean hasTurn = senders.stream().filter(node -> node < local.id()).count() == attempt % (senders.size() + 1);
        for (int node : lacking(revision)) {
            if (!revisions.inventory().confirms(revision)) {
                left.put(
                        node,
                        "brokers=" + silent + " do not answer, and may have a later rollout of " + revision.subject()
                                + "; start or unregister them, or roll it out again");
            } else if (hasTurn) {
                guarded(node, () -> send(revision, node));
            } else {
                left.putIfAbsent(node, "it has not taken " + revision.subject() + "; see rollout:show");
            }
        }
    }

    private void send(Revision revision, int node) {
        host.plugins()
                .copy(revision.subject(), revision.digest())
                .ifPresent(change -> answers.put(
                        node,
                        call(node, new CatchUpCall.Missed(revision, change)).join()));
    }

    private List<Integer> lacking(Revision revision) {
        return answering(other -> other.lacks(revision))
                .filter(node -> covers(revision, node))
                .filter(node -> !registrations
                        .incarnation(node)
                        .equals(revision.spared().get(node)))
                .toList();
    }

    private Stream<Integer> answering(Predicate<Inventory> what) {
        return answers.entrySet().stream()
                .filter(one -> what.test(one.getValue()))
                .map(Map.Entry::getKey);
    }

    private boolean covers(Revision revision, int node) {
        return isBroker(node) || revision.terms().hasControllers();
    }

    private boolean isBroker(int node) {
        return Objects.requireNonNull(others.get(node)).roles().contains(Role.BROKER);
    }

    private void guarded(int node, Runnable step) {
        try {
            step.run();
        } catch (CompletionException | IllegalArgumentException fault) {
            left.put(node, CallFaults.reason(fault));
        }
    }

    private CompletableFuture<Inventory> call(int node, CatchUpCall.@Nullable Missed missed) {
        byte[] payload = JsonPayload.write(new CatchUpCall(revisions.inventory(), missed));
        return peers.callWithSecret(node, CatchUp.OPERATION, payload, missed == null ? BRIEF : LONG)
                .thenApply(bytes -> JsonPayload.read(bytes, Inventory.class));
    }
}
