package io.gregor.cluster.internal.following;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.gregor.cluster.internal.recorded.PluginRecordKeeper;
import io.gregor.cluster.internal.recorded.Revision;
import io.gregor.cluster.internal.rollout.Missed;
import io.gregor.cluster.internal.rollout.NodeRollouts;
import io.gregor.cluster.internal.rollout.RolloutHost;
import io.gregor.internal.cluster.ClusterNode;
import io.gregor.internal.rollout.Change;
import io.gregor.internal.rollout.Standing;
import io.gregor.internal.rollout.Standing.Kind;
import io.gregor.shared.keys.GregorConfigs;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gets and applies the revisions of the record that this node lacks, and knows why it cannot. Shared: one thread at a time calls
 * {@link #apply}, and any thread the rest.
 */
final class MissedRollouts {
    private static final Logger LOGGER = LoggerFactory.getLogger(MissedRollouts.class);

    private final RolloutHost host;
    private final PluginRecordKeeper keeper;
    private final PluginRecordCalls calls;
    private final NodeRollouts rollouts;
    private final StartWait wait;

    /** Why the last attempt at a revision has failed. */
    private final Map<Revision, Standing> problems = new ConcurrentHashMap<>();

    /** The revisions whose withdrawn versions are out of service, although their own files have not come. */
    @GuardedBy("this")
    private final Set<Revision> withdrawn = new HashSet<>();

    /** The version that has served since a revision first failed to come. */
    @GuardedBy("this")
    private final Map<Revision, String> meanwhile = new HashMap<>();

    MissedRollouts(
            RolloutHost host,
            PluginRecordKeeper keeper,
            PluginRecordCalls calls,
            NodeRollouts rollouts,
            StartWait wait) {
        this.host = host;
        this.keeper = keeper;
        this.calls = calls;
        this.rollouts = rollouts;
        this.wait = wait;
    }

    /** Compares this node with each revision that applies to it. */
    Map<Revision, Standing> compare() {
        ClusterNode local = calls.local();
        List<Revision> covering = keeper.known().record().revisions().stream()
                .filter(one ->
                        one.covers(local.roles()) && !keeper.applied().record().hasLater(one))
                .toList();
        Map<Revision, Standing> all = new LinkedHashMap<>();
        if (!covering.isEmpty()) {
            Map<String, Standing> serving = host.plugins()
                    .compare(covering.stream().map(Revision::wanted).toList());
            covering.forEach(one ->
                    all.put(one, standing(one, Objects.requireNonNull(serving.get(one.subject())), local.id())));
        }
        return all;
    }

    private Standing standing(Revision revision, Standing serving, int node) {
        if (!keeper.applied().record().lacks(revision)) {
            return serving;
        }
        if (!wait.holdsClients()
                && keeper.metadata().incarnation(node).equals(revision.spared().get(node))) {
            return new Standing(
                    Kind.SKIPPED,
                    serving.version(),
                    "its rollout has skipped this node, which gets it at its next start");
        }
        Standing problem = problems.get(revision);
        return problem == null
                ? new Standing(Kind.STARTING, serving.version(), "the node is fetching it")
                : new Standing(problem.kind(), serving.version(), problem.reason());
    }

    /** The revisions that are to be applied. The files of one rollout come together, also after a restore. */
    private List<Revision> due(Map<Revision, Standing> standings) {
        Set<String> restored = standings.entrySet().stream()
                .filter(one -> one.getValue().kind() == Kind.RESTORED)
                .map(one -> one.getKey().rollout())
                .collect(Collectors.toSet());
        return standings.entrySet().stream()
                .filter(one -> (restored.contains(one.getKey().rollout())
                                && !one.getValue().equals(Standing.REMOVED))
                        || (keeper.applied().record().lacks(one.getKey())
                                && one.getValue().kind() != Kind.SKIPPED))
                .map(Map.Entry::getKey)
                .toList();
    }

    /**
     * Applies all rollouts whose files it can get in one step, because a plugin may need the library or the values of a later one.
     *
     * @param brokers those to ask; it is called only if a file is missing here
     * @return whether nothing is left to do
     */
    boolean apply(Supplier<List<Integer>> brokers) {
        acceptChangesByHand();
        Map<Revision, Standing> standings = compare();
        List<Revision> due = due(standings);
        problems.keySet().retainAll(due);

        if (due.isEmpty() || rollouts.isInProgress()) {
            return due.isEmpty();
        }
        List<Missed> fetched = new ArrayList<>();
        Map<Revision, String> missing = new HashMap<>();
        due.stream()
                .collect(Collectors.groupingBy(Revision::rollout, LinkedHashMap::new, Collectors.toList()))
                .values()
                .forEach(revisions -> fetch(revisions, brokers, missing).ifPresent(fetched::add));
        if (!fetched.isEmpty()) {
            fetchSpares(brokers);
        }
        Map<String, String> refused = fetched.isEmpty() ? Map.of() : rollouts.catchUp(fetched);
        List<Revision> left = due.stream()
                .filter(one -> missing.containsKey(one) || refused.containsKey(one.rollout()))
                .toList();
        due.stream()
                .filter(one -> !left.contains(one)
                        && Objects.requireNonNull(standings.get(one)).kind() == Kind.RESTORED)
                .forEach(one -> LOGGER.warn(
                        "deploy/ had an earlier version again, as after a restore, so the rolled-out version has replaced it:"
                                + " name={}; to go back, roll the earlier version out, or copy it while the node runs",
                        one.subject()));
        withdraw(left.stream()
                .filter(one -> !wait.holdsClients() || !missing.containsKey(one))
                .toList());
        problems.keySet().retainAll(left);
        left.forEach(one -> problems.put(
                one,
                missing.containsKey(one)
                        ? new Standing(Kind.MISSING, "", missing.get(one))
                        : new Standing(Kind.FAILED, "", refused.getOrDefault(one.rollout(), ""))));
        acceptChangesByHand();
        calls.tidy();
        return left.isEmpty();
    }

    /** An operator who deploys some version of a plugin that does not come has decided for this node. */
    private synchronized void acceptChangesByHand() {
        List<Revision> failed = List.copyOf(problems.keySet());
        meanwhile.keySet().retainAll(failed);
        withdrawn.removeIf(one -> !keeper.applied().record().lacks(one));
        if (failed.isEmpty()) {
            return;
        }
        Map<String, Standing> serving =
                host.plugins().compare(failed.stream().map(Revision::wanted).toList());
        for (Revision one : failed) {
            Standing now = Objects.requireNonNull(serving.get(one.subject()));
            String before = now.kind() == Kind.STARTING ? null : meanwhile.put(one, now.version());
            if (before != null
                    && !now.version().isEmpty()
                    && !before.equals(now.version())
                    && calls.copy(one).isEmpty()) {
                keeper.applied().add(List.of(one));
            }
        }
    }

    /** A plugin that needs one which does not come fails, and says what it lacks. */
    private void fetchSpares(Supplier<List<Integer>> brokers) {
        host.plugins()
                .keepSpares(keeper.known().record().revisions().stream()
                        .flatMap(one -> one.spares().stream())
                        .flatMap(one -> fetch(one, brokers).stream())
                        .map(PluginRecordCalls.Sent::change)
                        .toList());
    }

    private Optional<PluginRecordCalls.Sent> fetch(Revision revision, Supplier<List<Integer>> brokers) {
        return calls.fetch(revision, List.of()).or(() -> calls.fetch(revision, brokers.get()));
    }

    private Optional<Missed> fetch(
            List<Revision> revisions, Supplier<List<Integer>> brokers, Map<Revision, String> missing) {
        List<PluginRecordCalls.Sent> files = new ArrayList<>();
        for (Revision revision : revisions) {
            Optional<PluginRecordCalls.Sent> sent = fetch(revision, brokers);
            if (sent.isEmpty()) {
                revisions.forEach(one -> missing.put(
                        one,
                        "no broker that answers has sent " + revision.subject() + "; start one that has it, check "
                                + GregorConfigs.CLUSTER_SECRET_CONFIG + ", or roll it out again"));
                return Optional.empty();
            }
            files.add(sent.get());
        }
        return Optional.of(new Missed(
                revisions,
                Change.of(files.stream().map(PluginRecordCalls.Sent::change).toList()),
                files.stream().flatMapToInt(one -> one.sender().stream()).findFirst()));
    }

    /** Takes the withdrawn versions out of service for all that has not come, because clients are about to be let in. */
    void withdrawAll() {
        withdraw(due(compare()));
    }

    private synchronized void withdraw(List<Revision> revisions) {
        List<Revision> first = new ArrayList<>(revisions);
        first.removeIf(one -> one.withdrawn().isEmpty());
        first.removeAll(withdrawn);
        if (!first.isEmpty()) {
            host.plugins().withdraw(first.stream().map(Revision::wanted).toList());
            withdrawn.addAll(first);
            first.forEach(meanwhile::remove);
        }
    }
}
