package io.gregor.shell.internal.remote;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.gregor.internal.cluster.PeerException;
import io.gregor.shared.payload.JsonPayload;
import io.gregor.shell.internal.command.Caller;
import io.gregor.shell.internal.output.StatusException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Test;

/** The payloads are written out, because their names are what release 0.4 reads and writes. */
class RemoteCommandsTest {
    private static final String UNDO_OF_0_4 =
            """
            {"number":7,"who":"jane","source":"shell","options":["--skip","3"],"hasControllers":true,"isOwner":true,"mayAlter":true}""";
    private static final String RUN_OF_0_4 =
            """
            {"command":"config:set","words":["a=1"],"who":"jane","source":"shell","isOwner":true,"mayAlter":true}""";

    private final Caller jane = new Caller("jane");
    private final Order undo = Order.of(jane, Order.UNDO, Order.undoWords(7, true, List.of("--skip", "3")));
    private final Order set = Order.of(jane, "config:set", List.of("a=1"));
    private final Map<String, String> sent = new LinkedHashMap<>();

    @Test
    void anUndoReachesANodeOfThePreviousRelease() {
        Reply reply = sendToPrevious(
                undo,
                answer(
                        """
                {"status":0,"progress":"","text":"done\\nwarning: w","json":"{\\"change\\":8,\\"warnings\\":[\\"w\\"]}"}"""));

        assertThat(sent).containsEntry("change.undo", UNDO_OF_0_4);
        assertThat(reply.accepted().text()).isEqualTo("done");
        assertThat(reply.warnings()).containsExactly("w");
        assertThat(reply.change()).isEqualTo(8);
    }

    @Test
    void aRefusalOfThePreviousReleaseGetsItsKind() {
        Reply reply = sendToPrevious(set, failure(PeerException.Kind.FAILED, "not allowed to principal=jane"));

        assertThat(sent).containsEntry("state.run", RUN_OF_0_4);
        assertThat(StatusException.kindOf(catchThrowable(reply::accepted))).isEqualTo(StatusException.Kind.DENIED);
    }

    @Test
    void aCommandThatMayHaveRunIsNotSentAgain() {
        var reply = RemoteCommands.send(set, (operation, payload) -> {
            sent.put(operation, "");
            return failure(PeerException.Kind.UNREACHABLE, "no response");
        });

        assertThat(reply).isCompletedExceptionally();
        assertThat(sent).containsOnlyKeys(Order.OPERATION);
    }

    @Test
    void theCallsOfThePreviousReleaseAreServed() {
        List<Order> orders = new ArrayList<>();
        Function<Order, Reply> run = order -> {
            orders.add(order);
            return new Reply(0, "", "p", "t", "{}", List.of("w"), List.of("w"), 8L);
        };

        assertThat(Utils.utf8(PreviousCalls.serve("change.undo", Utils.utf8(UNDO_OF_0_4), run)))
                .isEqualTo("""
                {"status":0,"progress":"p","text":"t","json":"{}"}""");
        assertThat(Utils.utf8(PreviousCalls.serve("state.run", Utils.utf8(RUN_OF_0_4), run)))
                .isEqualTo("""
                {"warnings":["w"],"losses":["w"],"change":8}""");
        assertThat(orders).containsExactly(undo, set);
    }

    @Test
    void aKindSurvivesTheCallWhateverTheWords() {
        Reply refusal = Reply.refusal(1, StatusException.Kind.ALREADY_DONE, "", "no");

        Reply reply = RemoteCommands.send(
                        undo, (operation, payload) -> CompletableFuture.completedFuture(JsonPayload.write(refusal)))
                .join();

        assertThat(StatusException.kindOf(catchThrowable(reply::accepted)))
                .isEqualTo(StatusException.Kind.ALREADY_DONE);
    }

    private Reply sendToPrevious(Order order, CompletableFuture<byte[]> answer) {
        return RemoteCommands.send(order, (operation, payload) -> {
                    sent.put(operation, Utils.utf8(payload));
                    return operation.equals(Order.OPERATION)
                            ? failure(PeerException.Kind.UNSUPPORTED, "not offered")
                            : answer;
                })
                .join();
    }

    private static CompletableFuture<byte[]> answer(String json) {
        return CompletableFuture.completedFuture(Utils.utf8(json));
    }

    private static CompletableFuture<byte[]> failure(PeerException.Kind kind, String reason) {
        return CompletableFuture.failedFuture(new PeerException(kind, 2, reason));
    }
}
