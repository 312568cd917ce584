package io.gregor.tools.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.http.WebSocket;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** What a program in a pod prints. Each message begins with the number of its channel. Owned by the socket's thread until its end. */
final class ExecStream implements WebSocket.Listener {
    static final String PROTOCOL = "v4.channel.k8s.io";

    private static final int OUT = 1;
    private static final int ERRORS = 2;
    private static final int STATUS = 3;

    /** Every command of the hooks can be repeated, so a long one only begins again. */
    private static final long LIMIT_MINUTES = 10;

    private final Consumer<String> output;
    private final Map<Integer, StringBuilder> texts = new HashMap<>();
    private final CompletableFuture<Boolean> end = new CompletableFuture<>();
    private int channel = -1;

    record Result(int status, String out, String errors) {
        /** The last line of the errors, or else of the output. */
        String reason() {
            return LastLine.of(errors.isBlank() ? out : errors, "status=" + status);
        }
    }

    ExecStream(Consumer<String> output) {
        this.output = output;
    }

    @Override
    public @Nullable CompletionStage<?> onBinary(WebSocket socket, ByteBuffer part, boolean isLast) {
        if (channel < 0 && part.hasRemaining()) {
            channel = part.get();
        }
        String text = UTF_8.decode(part).toString();
        text(channel).append(text);
        if (channel == OUT) {
            output.accept(text);
        }
        channel = isLast ? -1 : channel;
        socket.request(1);
        return null;
    }

    @Override
    public @Nullable CompletionStage<?> onClose(WebSocket socket, int code, String reason) {
        end.complete(true);
        return null;
    }

    @Override
    public void onError(WebSocket socket, Throwable fault) {
        end.complete(true);
    }

    Result await() throws IOException {
        if (!end.completeOnTimeout(false, LIMIT_MINUTES, TimeUnit.MINUTES).join()) {
            throw new IOException("a command still runs after minutes=" + LIMIT_MINUTES);
        }
        JsonNode status = ApiServer.JSON.readTree(text(STATUS).toString());
        int code = status.path("status").asText().equals("Success")
                ? 0
                : status.at("/details/causes/0/message").asInt(-1);
        if (code < 0) {
            throw new IOException("a command has ended without a status: "
                    + status.path("message").asText("the connection is lost"));
        }
        return new Result(code, text(OUT).toString(), text(ERRORS).toString());
    }

    private StringBuilder text(int number) {
        return texts.computeIfAbsent(number, first -> new StringBuilder());
    }
}
