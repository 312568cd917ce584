package io.gregor.balance;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.gregor.api.cluster.ClusterMetadata;
import io.gregor.api.shell.CommandCall;
import io.gregor.api.shell.CommandProvider;
import io.gregor.api.shell.Panel;
import io.gregor.api.shell.Rows;
import io.gregor.api.shell.ShellCommand;
import io.gregor.api.shell.ShellCommand.Access;
import io.gregor.balance.plan.Goal;
import io.gregor.balance.plan.Layout;
import io.gregor.balance.plan.Move;
import io.gregor.balance.plan.Planner;
import io.gregor.rules.Words;
import io.gregor.shared.shell.JsonNames;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.resource.ResourceType;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** The commands that order moves and follow them, and their panels. Shared: any thread. */
@Component
public final class BalanceCommands implements CommandProvider {
    private static final String NODES = "NODE...: the ids of brokers";
    private static final String WAIT = "[--wait]: shows the progress until the moves have ended";
    private static final String DRY_RUN = "[--dry-run]: shows the plan without moving anything";
    private static final long POLL_MS = 500;
    private static final long REMINDER_MS = 60_000;
    private static final long PLAN_AGE_MS = 5_000;

    /** A wait outlives Ctrl-C for some minutes, and the shell needs a thread for balance:cancel. */
    private static final int MAX_FOLLOWERS = 2;

    private final Cluster cluster;
    private final AtomicInteger followers = new AtomicInteger();

    @GuardedBy("this")
    private @Nullable PlanTable shown;

    @GuardedBy("this")
    private long shownUntilMs;

    @Activate
    public BalanceCommands(@Reference Cluster cluster) {
        this.cluster = cluster;
    }

    @Override
    public List<String> suggest(String command, String argument) {
        return argument.equals("NODE")
                ? cluster.metadata.brokers().stream()
                        .map(broker -> Integer.toString(broker.id()))
                        .toList()
                : List.of();
    }

    @ShellCommand(
            name = "cluster:balance",
            help = "evens out replicas, bytes, leaders and traffic over brokers and disks",
            example = "cluster:balance --dry-run",
            console = Access.ALTER,
            arguments = {WAIT, DRY_RUN})
    @JsonNames(PlanTable.JSON)
    public Map<String, Object> balance(CommandCall call) {
        return order(call, Goal.of(Goal.Kind.BALANCE), Set.of(), Set.of());
    }

    @ShellCommand(
            name = "node:decommission",
            help = "moves all replicas off brokers, and unregisters each broker once you have stopped it",
            example = "node:decommission 3 --wait",
            console = Access.ALTER,
            arguments = {NODES, WAIT, DRY_RUN})
    @JsonNames(PlanTable.JSON)
    public Map<String, Object> decommission(CommandCall call) {
        return order(call, Goal.of(Goal.Kind.DECOMMISSION), registered(call), Set.of());
    }

    @ShellCommand(
            name = "node:demote",
            help = "moves leadership off brokers; they keep their replicas, and lead only if no other replica can",
            example = "node:demote 2",
            console = Access.ALTER,
            arguments = {NODES, WAIT, DRY_RUN})
    @JsonNames(PlanTable.JSON)
    public Map<String, Object> demote(CommandCall call) {
        return order(call, Goal.of(Goal.Kind.DEMOTE), Set.of(), registered(call));
    }

    @ShellCommand(
            name = "node:restore",
            help = "ends the demotion or decommission of brokers; run cluster:balance to move load back to them",
            example = "node:restore 2",
            console = Access.ALTER,
            arguments = NODES)
    public String restore(CommandCall call) {
        requireIdle();
        return call.changeCluster(cluster.settings().released(BalanceSettings.ids(call.arguments())));
    }

    @ShellCommand(
            name = "topic:replicas",
            help = "changes the replication factor of a topic",
            example = "topic:replicas orders 3 --wait",
            console = Access.ALTER,
            arguments = {
                "TOPIC: its name",
                "N: the new replication factor, at least the topic's min.insync.replicas",
                WAIT,
                DRY_RUN
            })
    @JsonNames(PlanTable.JSON)
    public Map<String, Object> replicas(CommandCall call) {
        String name = call.arguments().get(0);
        String factor = call.arguments().get(1);
        call.require(AclOperation.DESCRIBE, ResourceType.TOPIC, name);
        ClusterMetadata.Topic topic = cluster.metadata
                .topic(name)
                .orElseThrow(() -> new IllegalArgumentException("no topic=" + name + "; topic:list shows all"));
        String minIsr = cluster.setting(
                        new ConfigResource(ConfigResource.Type.TOPIC, name), TopicConfig.MIN_IN_SYNC_REPLICAS_CONFIG)
                .orElse("1");
        if (!factor.matches("\\d{1,4}") || Integer.parseInt(factor) < Integer.parseInt(minIsr)) {
            throw new IllegalArgumentException("replicas=" + factor
                    + " must be a number, and at least min.insync.replicas=" + minIsr + " of the topic");
        }
        return order(call, new Goal(Goal.Kind.REPLICAS, topic.id(), Integer.parseInt(factor)), Set.of(), Set.of());
    }

    private Set<Integer> registered(CommandCall call) {
        Set<Integer> ids = BalanceSettings.ids(call.arguments());
        List<Integer> all = cluster.metadata.brokers().stream()
                .map(ClusterMetadata.Broker::id)
                .toList();
        if (!all.containsAll(ids)) {
            throw new IllegalArgumentException("nodes=" + ids + " must be among brokers=" + all);
        }
        return ids;
    }

    /** The task plans again when it begins. This plan shows the order, and proves that it is possible. */
    private Map<String, Object> order(CommandCall call, Goal goal, Set<Integer> leaving, Set<Integer> demoted) {
        call.progress("measuring sizes and traffic");
        PlanTable plan = plan(goal, leaving, demoted, Survey.TRAFFIC_WINDOW_MS);
        if (call.has("--dry-run")) {
            return plan.details(
                    "dry run: it would copy " + Progress.size(Move.bytes(plan.moves())) + ", and nothing was changed");
        }
        requireIdle();
        String order = BalanceSettings.order(goal);
        BalanceSettings settings = cluster.settings();
        Map<String, @Nullable String> values = new HashMap<>(Map.of(BalanceSettings.ORDER, order));
        if (!leaving.isEmpty()) {
            values.put(BalanceSettings.LEAVING, BalanceSettings.text(BalanceSettings.with(settings.leaving(), leaving), Set.of()));
        }
        if (!demoted.isEmpty()) {
            values.put(BalanceSettings.DEMOTED, BalanceSettings.text(BalanceSettings.with(settings.demoted(), demoted), Set.of()));
        }
        call.changeCluster(values);
        if (call.has("--wait") && call.context().isEmpty()) {
            return plan.details(follow(call, order));
        }
        return plan.details(
                settings.isPaused()
                        ? "ordered, but paused until balance:resume"
                        : "ordered; balance:wait shows the progress");
    }

    private PlanTable plan(Goal goal, Set<Integer> leaving, Set<Integer> demoted, long windowMs) {
        BalanceSettings settings = cluster.settings();
        Layout layout = new Survey(cluster)
                .take(BalanceSettings.with(settings.leaving(), leaving), BalanceSettings.with(settings.demoted(), demoted), windowMs);
        return new PlanTable(layout, Planner.plan(layout, goal), settings);
    }

    private void requireIdle() {
        String order = cluster.settings().order();
        if (!order.isEmpty()) {
            throw new IllegalArgumentException(
                    "order=" + order.split(" ", 2)[0] + " is in progress; use balance:wait or balance:cancel");
        }
    }

    @ShellCommand(name = "balance:wait", help = "shows the progress until the moves have ended", readOnly = true)
    public String waitForEnd(CommandCall call) {
        String order = cluster.settings().order();
        order = order.isEmpty() ? Progress.read(cluster).order() : order;
        return order.isEmpty() ? "nothing was ordered" : follow(call, order);
    }

    /** The line changes each minute, because the shell ends a command that stays silent. */
    private String follow(CommandCall call, String order) {
        int number = followers.incrementAndGet();
        for (long waitedMs = 0; followers.get() - number < MAX_FOLLOWERS; waitedMs += POLL_MS) {
            boolean isOrdered = cluster.settings().order().equals(order);
            Progress progress = Progress.read(cluster);
            boolean hasBegun = progress.order().equals(order);
            if (!isOrdered && (!hasBegun || progress.hasEnded())) {
                if (hasBegun && progress.state() == Progress.State.DONE) {
                    return progress.line(cluster.settings());
                }
                throw new IllegalArgumentException(
                        hasBegun
                                ? progress.line(cluster.settings())
                                : "the order was cancelled or replaced; see balance:show");
            }
            call.progress((hasBegun ? progress.line(cluster.settings()) : "waiting for a broker to begin")
                    + (waitedMs < REMINDER_MS ? "" : " (" + waitedMs / REMINDER_MS + " min)"));
            cluster.pause(POLL_MS);
        }
        throw new IllegalArgumentException("two newer commands wait on this node; the moves go on, see balance:show");
    }

    @ShellCommand(
            name = "balance:pause",
            help = "starts no further moves until balance:resume; the moves in progress finish",
            console = Access.ALTER)
    public String pause(CommandCall call) {
        return call.changeCluster(Map.of(BalanceSettings.PAUSED, "true"));
    }

    @ShellCommand(name = "balance:resume", help = "continues the moves after balance:pause", console = Access.ALTER)
    public String resume(CommandCall call) {
        return cluster.settings().isPaused()
                ? call.changeCluster(Collections.singletonMap(BalanceSettings.PAUSED, null))
                : "nothing is paused";
    }

    @ShellCommand(
            name = "balance:cancel",
            help = "rolls back the moves in progress, and drops those that have not started",
            console = Access.ALTER)
    public String cancel(CommandCall call) {
        BalanceSettings settings = cluster.settings();
        if (settings.order().isEmpty()) {
            return "nothing is in progress";
        }
        call.changeCluster(Collections.singletonMap(BalanceSettings.ORDER, null));
        return "cancelled"
                + (settings.leaving().isEmpty()
                        ? ""
                        : "; brokers=" + settings.leaving() + " are still leaving until node:restore");
    }

    /** An open console asks every two seconds, so a plan is kept for ten times as long as it took. */
    @ShellCommand(
            name = "balance:list",
            help = "lists each broker's replicas, leaders and bytes, now and as cluster:balance would leave them",
            readOnly = true,
            console = Access.DESCRIBE)
    @Panel(
            title = "Balance",
            bars = {"sizeBytes", "sizeAfterBytes"},
            buttons = {"cluster:balance", "node:decommission", "node:demote", "node:restore"})
    @JsonNames(PlanTable.BROKERS_JSON)
    public synchronized Rows list(CommandCall call) {
        long beganMs = cluster.time.hiResClockMs();
        if (shown == null || beganMs >= shownUntilMs || !shown.settings().equals(cluster.settings())) {
            shown = plan(Goal.of(Goal.Kind.BALANCE), Set.of(), Set.of(), 0);
            shownUntilMs = beganMs + Math.max(PLAN_AGE_MS, 10 * (cluster.time.hiResClockMs() - beganMs));
        }
        return shown.brokers().note(shown.verdict());
    }

    @ShellCommand(
            name = "balance:show",
            help = "shows the progress of the latest balancing operation, and its moves in progress",
            readOnly = true,
            console = Access.DESCRIBE)
    @Panel(
            title = "Moves",
            bars = "sizeBytes",
            buttons = {"balance:pause", "balance:resume", "balance:cancel"})
    @JsonNames("state progress node moves{topic partition from to disk sizeBytes}")
    public Map<String, Object> show(CommandCall call) {
        Progress progress = Progress.read(cluster);
        Rows moves = new Rows("TOPIC", "PARTITION", "FROM", "TO", "DISK", "SIZE=sizeBytes");
        progress.steps()
                .forEach(step -> moves.add(
                        step.topic(),
                        step.partition(),
                        step.from(),
                        step.to(),
                        step.changesDisk() ? step.disk() : null,
                        step.bytes()));
        Map<String, Object> details = new LinkedHashMap<>();
        details.put("state", progress.order().isEmpty() ? "none" : Words.of(progress.state()));
        details.put("progress", progress.order().isEmpty() ? "nothing was ordered" : progress.line(cluster.settings()));
        details.put(
                "node", cluster.stored(BalanceTask.HOLDER).map(Integer::valueOf).orElse(-1));
        details.put("moves", moves);
        return details;
    }
}
