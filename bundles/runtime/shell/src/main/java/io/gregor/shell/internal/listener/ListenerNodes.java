package io.gregor.shell.internal.listener;

import io.gregor.internal.cluster.ClusterNode;
import io.gregor.internal.cluster.PeerException;
import io.gregor.internal.cluster.Peers;
import io.gregor.internal.node.Role;
import io.gregor.shared.peer.Answers;
import io.gregor.shared.peer.Question;
import io.gregor.shared.text.Printable;
import io.gregor.shell.internal.command.ProgressWaiter;
import io.gregor.shell.internal.listener.ControllerListenerCall.Report;
import io.gregor.shell.internal.listener.ControllerListenerCall.Step;
import io.gregor.shell.internal.output.Details;
import io.gregor.shell.internal.output.StatusException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.Timer;
import org.jspecify.annotations.Nullable;

/**
 * All brokers and controllers as one command about the controllers' listener asks them. Each node calls the controllers, so each node must
 * take part. A method throws an {@link IllegalArgumentException} that names the nodes that fail. Owned by the thread that runs the command.
 */
final class ListenerNodes {
    private static final Question<ControllerListenerCall, Report> QUESTION =
            Question.json(ControllerListenerCall.OPERATION, Report.class);
    private static final Duration CALL_LIMIT =
            ListenerOperation.LIMIT.multipliedBy(2).plusSeconds(5);
    private static final Duration PROGRESS = Duration.ofSeconds(2);
    private static final long RETRY_MS = 500;

    private final Peers peers;
    private final List<ClusterNode> nodes;
    private final List<Integer> older;
    private final Set<Integer> skipped;
    private final PrintStream console;
    private Duration patience = Duration.ZERO;
    private boolean hasMissedNode;

    /** {@code older} are the nodes that run Kafka or an earlier release, and {@code console} gets the progress. */
    ListenerNodes(Peers peers, List<Integer> older, Set<Integer> skipped, PrintStream console) {
        this.peers = peers;
        this.older = older;
        this.skipped = skipped;
        this.console = console;
        for (int id : skipped) {
            if (peers.nodes().stream().noneMatch(node -> node.id() == id && !node.isLocal())) {
                throw new IllegalArgumentException("--skip=" + id + " must be another node, node:list shows them");
            }
        }
        nodes = peers.nodes().stream()
                .filter(node -> !skipped.contains(node.id()))
                .toList();
    }

    Set<Integer> skipped() {
        return skipped;
    }

    /** Sets how long each call waits for a node that has gone silent, as a node does while it restarts. */
    void waitForSilentNodes(Duration limit) {
        patience = limit;
    }

    /** Changes settings of the listener: has all nodes try the values, stores the values, and waits until all nodes have them. */
    Details change(Map<String, @Nullable String> values, boolean isDryRun, Supplier<Details> store) {
        Collection<Report> tried = check(values).values();
        Details result = addFindings(store.get(), tried);
        return isDryRun ? result : finish(values, result);
    }

    static Details addFindings(Details result, Collection<Report> reports) {
        return result.withWarnings(reports.stream()
                        .flatMap(report -> report.warnings().stream())
                        .distinct()
                        .filter(warning -> !result.warnings().contains(warning))
                        .toList())
                .withLosses(reports.stream()
                        .flatMap(report -> report.losses().stream())
                        .distinct()
                        .toList());
    }

    /** Like {@link #rehearse}, for a command that has not changed anything yet. */
    SortedMap<Integer, Report> check(Map<String, @Nullable String> values) {
        if (!older.isEmpty()) {
            throw Replies.refusal("nodes=" + older + " run Kafka or an earlier release, and would not follow:"
                    + " upgrade or unregister them");
        }
        if (nodes.stream().anyMatch(node -> node.isLocal() && !node.roles().contains(Role.BROKER))) {
            throw Replies.refusal("a controller cannot call brokers: run the command on a broker");
        }
        try {
            return rehearse(values);
        } catch (IllegalArgumentException refused) {
            throw Replies.refusal(
                    refused.getMessage() + (hasMissedNode ? "; start that node, or add --skip NODE" : ""));
        }
    }

    SortedMap<Integer, Report> rehearse(Map<String, @Nullable String> values) {
        return ask(new ControllerListenerCall(Step.REHEARSE, values));
    }

    SortedMap<Integer, Report> confirm(Map<String, @Nullable String> values) {
        return ask(new ControllerListenerCall(Step.CONFIRM, values));
    }

    /** Has each node log in at each controller. */
    SortedMap<Integer, Report> logIn(SecurityProtocol protocol) {
        List<Integer> controllers = ids(node -> node.roles().contains(Role.CONTROLLER));
        return ask(new ControllerListenerCall(Step.LOG_IN, Map.of(), protocol, controllers));
    }

    /** Waits for stored values that will not be taken back, and adds the lines for the files to the output. */
    Details finish(Map<String, @Nullable String> values, Details result) {
        Map<List<String>, List<Integer>> byLines = new LinkedHashMap<>();
        try {
            confirm(values)
                    .forEach((id, report) -> byLines.computeIfAbsent(report.missingLines(), _ -> new ArrayList<>())
                            .add(id));
        } catch (IllegalArgumentException unconfirmed) {
            throw new StatusException(
                    StatusException.Kind.UNKNOWN_OUTCOME,
                    "the change is stored, but not every node has confirmed it, so repeat the command: "
                            + unconfirmed.getMessage());
        }
        byLines.remove(List.<String>of());
        byLines.forEach((lines, ids) -> {
            result.print("write these lines into the file of nodes=" + ids + ", and run gregor reload there:");
            lines.forEach(line -> result.print("  " + line));
        });
        return result;
    }

    /** Whether no node is skipped, and the file of each node has what the cluster defaults say about the listener. */
    boolean haveCurrentFiles() {
        return skipped.isEmpty() && withOutdatedFiles(true).isEmpty();
    }

    /** Returns the nodes whose files lack what the cluster defaults say about the listener. Asks either the whole cluster or only this node. */
    List<Integer> withOutdatedFiles(boolean isOfCluster) {
        List<Integer> asked = ids(node -> (isOfCluster && !older.contains(node.id())) || node.isLocal());
        return ask(asked, new ControllerListenerCall(Step.CONFIRM, Map.of())).entrySet().stream()
                .filter(node -> !node.getValue().missingLines().isEmpty())
                .map(Map.Entry::getKey)
                .toList();
    }

    private List<Integer> ids(Predicate<ClusterNode> fits) {
        return nodes.stream().filter(fits).map(ClusterNode::id).toList();
    }

    private SortedMap<Integer, Report> ask(ControllerListenerCall call) {
        return ask(ids(_ -> true), call);
    }

    /** Once a node has been silent, any failure may come from its restart, so the call is repeated. */
    private SortedMap<Integer, Report> ask(List<Integer> asked, ControllerListenerCall call) {
        Timer timer = Time.SYSTEM.timer(patience);
        Set<Integer> awaited = new TreeSet<>();
        ProgressWaiter waiter = new ProgressWaiter(console, () -> "waiting for nodes=" + awaited, PROGRESS);
        while (true) {
            Answers<Report> answers = Answers.await(QUESTION.ask(peers, asked, call, CALL_LIMIT));
            if (answers.failures().isEmpty()) {
                return answers.values();
            }
            hasMissedNode |= answers.failures().values().stream()
                    .map(PeerException::kind)
                    .anyMatch(kind -> kind == PeerException.Kind.UNREACHABLE || kind == PeerException.Kind.UNSUPPORTED);
            timer.update();
            if (!hasMissedNode || timer.isExpired() || Thread.currentThread().isInterrupted()) {
                throw new IllegalArgumentException(
                        Printable.of(Replies.byNode("node", answers.reasons((_, failure) -> failure.reason()))));
            }
            awaited.addAll(answers.failures().keySet());
            waiter.showProgress();
            timer.sleep(RETRY_MS);
        }
    }
}
