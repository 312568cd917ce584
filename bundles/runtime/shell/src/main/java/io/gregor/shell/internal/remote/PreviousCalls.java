package io.gregor.shell.internal.remote;

import io.gregor.internal.cluster.PeerException;
import io.gregor.shared.payload.JsonPayload;
import io.gregor.shell.internal.output.StatusException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/**
 * Translates between an {@link Order} and the two calls of release 0.4, in both directions. That release tells the kind of a
 * refusal only in words. The names of the records' components are the protocol. Immutable.
 */
public final class PreviousCalls {
    public static final String UNDO = "change.undo";
    public static final String RUN = "state.run";

    private PreviousCalls() {}

    record UndoOrder(
            long number,
            String who,
            String source,
            List<String> options,
            boolean hasControllers,
            boolean isOwner,
            boolean mayAlter) {}

    record UndoReply(int status, String progress, String text, String json) {}

    record RunOrder(String command, List<String> words, String who, String source, boolean isOwner, boolean mayAlter) {}

    /** A refusal is the failure of the call. */
    record RunReply(List<String> warnings, List<String> losses, @Nullable Long change) {}

    /** Sends an order to a node of 0.4, with a function of the operation and the payload. */
    static CompletableFuture<Reply> send(Order order, BiFunction<String, byte[], CompletableFuture<byte[]>> call) {
        if (order.command().equals(Order.UNDO)) {
            UndoOrder undo = new UndoOrder(
                    Long.parseLong(order.words().get(0)),
                    order.who(),
                    order.source(),
                    order.undoOptions(),
                    order.words().contains(Order.CONTROLLERS),
                    order.isOwner(),
                    order.mayAlter());
            return call.apply(UNDO, JsonPayload.write(undo))
                    .thenApply(bytes -> reply(JsonPayload.read(bytes, UndoReply.class)));
        }
        RunOrder run = new RunOrder(
                order.command(), order.words(), order.who(), order.source(), order.isOwner(), order.mayAlter());
        return call.apply(RUN, JsonPayload.write(run))
                .thenApply(bytes -> JsonPayload.read(bytes, RunReply.class))
                .thenApply(done -> new Reply(0, "", "", "", "", done.warnings(), done.losses(), done.change()))
                .exceptionallyCompose(fault -> Errors.maybeUnwrapException(fault) instanceof PeerException known
                                && known.kind() == PeerException.Kind.FAILED
                        ? CompletableFuture.completedFuture(
                                Reply.refusal(StatusException.FAILED, kind(known.reason()), "", known.reason()))
                        : CompletableFuture.failedFuture(fault));
    }

    private static Reply reply(UndoReply sent) {
        if (sent.status() != 0) {
            return Reply.refusal(sent.status(), kind(sent.text()), sent.progress(), sent.text());
        }
        Map<?, ?> values = JsonPayload.read(Utils.utf8(sent.json()), Map.class);
        return new Reply(
                0,
                "",
                sent.progress(),
                sent.text().replaceAll("(?m)\n^warning: .*(\n  .*)*", ""),
                sent.json(),
                values.get("warnings") instanceof List<?> all
                        ? all.stream().map(String::valueOf).toList()
                        : List.of(),
                List.of(),
                values.get("change") instanceof Number number ? Long.valueOf(number.longValue()) : null);
    }

    private static StatusException.Kind kind(String refusal) {
        if (refusal.contains("not allowed to ")) {
            return StatusException.Kind.DENIED;
        }
        if (refusal.contains("already as before the change")) {
            return StatusException.Kind.ALREADY_DONE;
        }
        return refusal.contains("cannot be undone") ? StatusException.Kind.CANNOT_UNDO : StatusException.Kind.INVALID;
    }

    /** Serves a call from a node of 0.4. */
    public static byte[] serve(String operation, byte[] payload, Function<Order, Reply> run) {
        if (operation.equals(UNDO)) {
            UndoOrder undo = JsonPayload.read(payload, UndoOrder.class);
            Reply reply = run.apply(new Order(
                    Order.UNDO,
                    Order.undoWords(undo.number(), undo.hasControllers(), undo.options()),
                    undo.who(),
                    undo.source(),
                    undo.isOwner(),
                    undo.mayAlter(),
                    Map.of()));
            return JsonPayload.write(new UndoReply(reply.status(), reply.progress(), reply.text(), reply.json()));
        }
        RunOrder order = JsonPayload.read(payload, RunOrder.class);
        Reply done = run.apply(new Order(
                        order.command(),
                        order.words(),
                        order.who(),
                        order.source(),
                        order.isOwner(),
                        order.mayAlter(),
                        Map.of()))
                .accepted();
        return JsonPayload.write(new RunReply(done.warnings(), done.losses(), done.change()));
    }
}
