package io.gregor.shell.internal.undo;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gregor.internal.cluster.PeerException;
import io.gregor.internal.cluster.PeerOperation;
import io.gregor.internal.cluster.Peers;
import io.gregor.internal.node.NodeConfig;
import io.gregor.shared.payload.JsonPayload;
import io.gregor.shell.internal.command.Caller;
import io.gregor.shell.internal.command.Invocation;
import io.gregor.shell.internal.command.LateServices;
import io.gregor.shell.internal.command.ProgressWaiter;
import io.gregor.shell.internal.config.ChangeSubmitter;
import io.gregor.shell.internal.config.CheckedChanges;
import io.gregor.shell.internal.journal.EntryKind;
import io.gregor.shell.internal.journal.Journals;
import io.gregor.shell.internal.login.LockOutWarnings;
import io.gregor.shell.internal.output.Details;
import io.gregor.shell.internal.output.Json;
import io.gregor.shell.internal.output.StatusException;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.resource.Resource;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/**
 * Has another node take back an entry of its journal, and serves such calls. They need the cluster secret, because the
 * calling node vouches for its user. Shared: any thread.
 */
@Component(
        service = {RemoteUndo.class, PeerOperation.class},
        property = PeerOperation.NAME + "=" + RemoteUndo.OPERATION)
public final class RemoteUndo implements PeerOperation {
    static final String OPERATION = "change.undo";

    private static final Duration LIMIT = Duration.ofMinutes(10);
    private static final Duration PROGRESS = Duration.ofSeconds(5);
    private static final Pattern NUMBER = Pattern.compile("\\bchange(:undo|:show)? \\d+\\b(?!@)");

    private final NodeUndo own;
    private final Journals journals;
    private final ChangeSubmitter settings;
    private final NodeConfig start;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile @Nullable Peers peers;

    /**
     * The call. The names of the components are the protocol. Immutable.
     *
     * @param isOwner whether the user is the calling node's own
     * @param mayAlter whether the user has ALTER on the cluster
     */
    record Order(
            long number,
            String who,
            String source,
            List<String> options,
            boolean hasControllers,
            boolean isOwner,
            boolean mayAlter) {}

    /** What the undo has printed. With another status than 0, the text is the refusal. Immutable. */
    record Reply(int status, String progress, String text, String json) {}

    /** Called by Declarative Services. */
    @Activate
    public RemoteUndo(
            @Reference NodeUndo own,
            @Reference Journals journals,
            @Reference ChangeSubmitter settings,
            @Reference NodeConfig start) {
        this.own = own;
        this.journals = journals;
        this.settings = settings;
        this.start = start;
    }

    /** Runs the undo on the plan's node, for a caller who has passed {@link NodeUndo#requireRights}. */
    Details send(Invocation call, UndoPlan plan) {
        List<String> options = UndoChoice.options(call);
        if (call.caller().terminal() != null
                && !call.has("--dry-run")
                && plan.entry().kind() == EntryKind.TOPIC) {
            call.caller()
                    .confirm(send(
                                    call,
                                    plan,
                                    Stream.concat(options.stream(), Stream.of("--dry-run"))
                                            .toList())
                            .warnings());
        }
        return send(call, plan, options);
    }

    private Details send(Invocation call, UndoPlan plan, List<String> options) {
        Caller caller = call.caller();
        int node = plan.entry().node().id();
        Order order = new Order(
                plan.entry().entry().number(),
                caller.user(),
                caller.source(),
                options,
                plan.hasControllers(),
                caller.context().isEmpty(),
                caller.may(AclOperation.ALTER, ResourceType.CLUSTER, Resource.CLUSTER_NAME));
        CompletableFuture<Reply> sent = LateServices.require(peers, "other nodes cannot be asked")
                .callWithSecret(node, OPERATION, JsonPayload.write(order), LIMIT)
                .thenApply(bytes -> JsonPayload.read(bytes, Reply.class))
                .exceptionally(fault -> new Reply(1, "", failure(plan, Errors.maybeUnwrapException(fault)), ""));
        AtomicLong waitedS = new AtomicLong();
        Reply reply = new ProgressWaiter(
                        call.console(),
                        () -> "waiting for node " + node + ": seconds=" + waitedS.addAndGet(PROGRESS.toSeconds()),
                        PROGRESS)
                .until(sent, "the undo continues on node " + node + ", change:list shows its result");
        call.console().print(reply.progress());
        if (reply.status() != 0) {
            throw new StatusException(reply.status(), reply.text());
        }
        return details(reply, caller).with("node", node);
    }

    private static Details details(Reply reply, Caller caller) {
        Details details = new Details().printLines(reply.text().replaceAll("(?m)\n^warning: .*(\n  .*)*", ""));
        Map<?, ?> values = JsonPayload.read(Utils.utf8(reply.json()), Map.class);
        values.forEach((name, value) -> details.with(String.valueOf(name), value));
        return details.withWarnings(
                values.get("warnings") instanceof List<?> all
                        ? LockOutWarnings.visible(
                                all.stream().map(String::valueOf).toList(), caller)
                        : List.of());
    }

    private static String failure(UndoPlan plan, Throwable fault) {
        if (!(fault instanceof PeerException known)
                || known.kind() == PeerException.Kind.UNREACHABLE
                || known.kind() == PeerException.Kind.FAILED) {
            return "not known whether the change is undone: " + fault.getMessage() + "; see change:list";
        }
        return "nothing was changed: " + fault.getMessage()
                + plan.change()
                        .local()
                        .filter(here -> here.kind() == EntryKind.SETTINGS)
                        .map(here -> "; this node has the change too, as change:undo " + here.id())
                        .orElse("; or run change:undo " + plan.entry().entry().number() + " on node "
                                + plan.entry().node().id());
    }

    @Override
    public CompletableFuture<byte[]> run(String operation, int callerId, byte[] payload) {
        Order order = JsonPayload.read(payload, Order.class);
        ByteArrayOutputStream progress = new ByteArrayOutputStream();
        Invocation call = new Invocation(
                UndoCommands.parse(order.options()),
                CheckedChanges.vouchedFor(
                        order.who(), order.source(), order.isOwner(), order.mayAlter(), settings, start),
                Invocation.nowhere(),
                new PrintStream(progress, true, UTF_8));
        Reply reply;
        try {
            Details done = own.run(
                    call, journals.local().find(String.valueOf(order.number())).entry(), order.hasControllers());
            String message = done.data() instanceof Map<?, ?> values ? String.valueOf(values.get("message")) : "";
            reply = new Reply(
                    0,
                    progress.toString(UTF_8),
                    done.text().replace(message, withIds(message)),
                    Json.of(done.with("message", withIds(message))));
        } catch (IllegalArgumentException refused) {
            reply = new Reply(
                    refused instanceof StatusException special ? special.status() : 1,
                    progress.toString(UTF_8),
                    withIds(String.valueOf(refused.getMessage())),
                    "");
        }
        return CompletableFuture.completedFuture(JsonPayload.write(reply));
    }

    /** Adds this node to the numbers of changes in a message, since they mean other changes where the user types. */
    private String withIds(String message) {
        return NUMBER.matcher(message).replaceAll("$0@" + start.nodeId());
    }
}
