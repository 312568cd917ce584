package io.gregor.shell.internal.listener;

import io.gregor.internal.dispatch.Enforcement;
import io.gregor.internal.login.KnownClient;
import io.gregor.internal.login.LockOut;
import io.gregor.shared.keys.ListenerLayoutKeys;
import io.gregor.shared.listener.AcceptedProtocols;
import io.gregor.shared.text.Printable;
import io.gregor.shared.weakening.Weakening;
import io.gregor.shell.internal.change.ChangeProgress;
import io.gregor.shell.internal.change.Preview;
import io.gregor.shell.internal.listener.ControllerListenerCall.Report;
import io.gregor.shell.internal.output.Details;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.common.utils.Time;
import org.jspecify.annotations.Nullable;

/**
 * Moves the controllers' listener to another protocol, through the steps of {@link AcceptedProtocols}. Each step is one write of cluster
 * defaults, and begins only when all nodes have the previous step. So no two nodes are more than one step apart, and each node reaches the
 * others wherever the command or a node dies. Owned by the thread that runs the command.
 */
final class ProtocolMove {
    /** How long a step waits for a node that restarts. */
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    /** A node sends no further request over a connection of the previous protocol after one second. */
    private static final long SETTLE_MS = 1_500;

    private final ControllerListenerEdit edit;
    private final SecurityProtocol target;
    private final ListenerNodes nodes;
    private final Consumer<Map<String, @Nullable String>> store;
    private final Consumer<String> progress;
    private final Time time;
    private final Map<String, String> stored;

    /** The values that take back each write, beginning with the last write. */
    private final Deque<Map<String, @Nullable String>> wayBack = new ArrayDeque<>();

    /** {@code store} writes cluster defaults, and throws an {@link IllegalArgumentException} unless the write is certain. */
    ProtocolMove(
            ControllerListenerEdit edit,
            ListenerNodes nodes,
            Consumer<Map<String, @Nullable String>> store,
            Consumer<String> progress,
            Time time) {
        this.edit = edit;
        this.target = edit.target().orElseThrow();
        this.nodes = nodes;
        this.store = store;
        this.progress = progress;
        this.time = time;
        this.stored = new TreeMap<>(edit.stored());
    }

    Details run(boolean isDryRun) {
        List<AcceptedProtocols> steps = steps();
        Collection<Report> tried = nodes.check(values(steps.getFirst())).values();
        Details result = ChangeProgress.result(
                Preview.none(),
                null,
                isDryRun,
                isDryRun
                        ? "dry run: each node has read the settings, nothing was changed; only the real run tries the logins"
                        : "the controllers accept only " + target + " at listener=" + edit.name());
        if (!isDryRun) {
            nodes.waitForSilentNodes(PATIENCE);
            try {
                result.withWarnings(take(steps));
            } catch (IllegalArgumentException failed) {
                throw new IllegalArgumentException(Printable.of(goBack() + ": " + failed.getMessage()), failed);
            }
            nodes.finish(values(steps.getLast()), result);
            leavePlainTextToFiles();
        }
        return ListenerNodes.addFindings(result, tried)
                .withLosses(steps.size() > 1 ? losses() : List.of())
                .lockingOut(isDryRun ? lockedOut(tried) : List.of());
    }

    private List<AcceptedProtocols> steps() {
        try {
            return edit.protocols().stepsTo(target);
        } catch (ConfigException impossible) {
            throw Replies.refusal(String.valueOf(impossible.getMessage()));
        }
    }

    private Map<String, @Nullable String> values(AcceptedProtocols step) {
        Map<String, @Nullable String> values = new TreeMap<>(edit.settings().values());
        if (step.isMoving() || stored.containsKey(edit.protocolKey())) {
            values.put(edit.protocolKey(), step.text());
        }
        return values;
    }

    /** Stores all steps, and returns the warnings. */
    private List<String> take(List<AcceptedProtocols> steps) {
        List<String> warnings = List.of();
        for (AcceptedProtocols step : steps) {
            boolean isFirst = step.equals(steps.getFirst());
            if (!isFirst) {
                time.sleep(step.isMoving() ? 0 : SETTLE_MS);
                nodes.rehearse(values(step));
            }
            write(values(step));
            if (step.isMoving()) {
                nodes.confirm(values(step));
                progress.accept("the controllers accept both protocols, and each node calls with " + step.called());
            }
            if (isFirst && step.isMoving()) {
                warnings = checkPrincipals(nodes.logIn(target));
                progress.accept("each node can log in at each controller with " + target);
            }
        }
        return warnings;
    }

    private void write(Map<String, @Nullable String> values) {
        Map<String, @Nullable String> changed = new TreeMap<>(values);
        changed.entrySet().removeIf(value -> Objects.equals(stored.get(value.getKey()), value.getValue()));
        if (changed.isEmpty()) {
            return;
        }
        Map<String, @Nullable String> previous = new TreeMap<>();
        changed.forEach((key, value) -> previous.put(key, stored.put(key, value)));
        wayBack.push(previous); // A write that fails may have been stored all the same.
        store.accept(changed);
    }

    /** A stored PLAINTEXT would override a file that an operator secures later, so the cluster defaults go as soon as the files can do without them. */
    private void leavePlainTextToFiles() {
        if (target == SecurityProtocol.PLAINTEXT
                && stored.containsKey(edit.protocolKey())
                && nodes.haveCurrentFiles()) {
            Map<String, @Nullable String> deleted = new TreeMap<>();
            stored.keySet().stream()
                    .filter(key -> key.startsWith(ListenerLayoutKeys.ofCluster(edit.name(), "")))
                    .forEach(key -> deleted.put(key, null));
            store.accept(deleted);
            nodes.confirm(deleted);
        }
    }

    /** A controller knows no ACL until it has a quorum, so only a super user can help to elect the first leader after a restart. */
    private List<String> checkPrincipals(Map<Integer, Report> reports) {
        reports.forEach((node, report) -> report.principals().forEach((controller, principal) -> {
            Enforcement rules = Objects.requireNonNull(reports.get(controller)).enforcement();
            if (rules.enforces()
                    && rules.keys().namesStandardAuthorizer()
                    && !rules.keys().superUsers().contains(principal)) {
                throw new IllegalArgumentException("node=" + node + " would be principal=" + principal
                        + ", which controller=" + controller
                        + " lacks in super.users: add it to each file, and run gregor reload on each node");
            }
        }));
        boolean isOpen = reports.values().stream()
                .anyMatch(report -> report.principals().containsValue(KafkaPrincipal.ANONYMOUS.toString()));
        return isOpen && AcceptedProtocols.hasTls(target)
                ? List.of("the nodes are User:ANONYMOUS, so whoever reaches the port can still act as a node;"
                        + " add ssl.client.auth=required")
                : List.of();
    }

    /** Takes back as many steps as all nodes can follow, and says where the cluster stands. */
    private String goBack() {
        nodes.waitForSilentNodes(Duration.ZERO);
        try {
            while (!wayBack.isEmpty()) {
                Map<String, @Nullable String> previous = wayBack.getFirst();
                store.accept(previous);
                wayBack.pop();
                nodes.confirm(previous);
                time.sleep(wayBack.isEmpty() ? 0 : SETTLE_MS);
            }
        } catch (IllegalArgumentException stuck) {
            progress.accept("the way back has stopped: " + stuck.getMessage());
        }
        return wayBack.isEmpty() && !edit.protocols().isMoving()
                ? "refused, and the controllers accept only " + edit.protocols().text() + " again"
                : "stopped halfway, so the port may still accept both protocols; repeat the command with the protocol that"
                        + " you want";
    }

    private List<String> losses() {
        List<String> losses = new ArrayList<>();
        edit.protocols()
                .besides(target)
                .filter(_ -> !edit.protocols().isMoving() || edit.protocols().called() != target)
                .flatMap(before -> Weakening.ofProtocol(edit.name(), before.name, target.name))
                .ifPresent(losses::add);
        nodes.skipped()
                .forEach(
                        node -> losses.add(
                                "node=" + node
                                        + " is skipped: if it is down, it cannot rejoin until its file has the new protocol and settings, and its controller-listener.properties is deleted"));
        return losses;
    }

    /** Returns the tools that call the controllers directly, and that would need the new protocol. */
    private List<KnownClient> lockedOut(Collection<Report> reports) {
        return reports.stream()
                .flatMap(report -> report.clients().stream())
                .filter(client ->
                        client.lockOut() == null && !client.login().protocol().equals(target.name))
                .map(client -> new KnownClient(
                        client.node(),
                        client.last(),
                        client.connections(),
                        new LockOut(
                                "it needs " + target + " instead of "
                                        + client.login().protocol(),
                                true),
                        client.ofAddress(),
                        client.ofUser()))
                .toList();
    }
}
