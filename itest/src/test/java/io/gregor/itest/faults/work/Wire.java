package io.gregor.itest.faults.work;

import io.gregor.itest.Background;
import io.gregor.testkit.RawClient;
import io.gregor.testkit.history.Check;
import io.gregor.testkit.history.Findings;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Future;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.utils.Utils;

/**
 * Owned by a probe's thread; a second thread reads. Pipelines requests over a {@link RawClient}.
 * A response out of turn is a finding.
 */
final class Wire implements AutoCloseable {
    static final long LIMIT_MS = 3_000;

    private record Call(RequestHeader header, long sentMs, CompletableFuture<AbstractResponse> response) {}

    private final RawClient client;
    private final Queue<Call> calls = new ConcurrentLinkedQueue<>();
    private final Findings findings;
    private final String name;
    private volatile long respondedMs;
    private long sentMs;
    private int correlationId;

    Wire(String host, int port, Findings findings) {
        this.findings = findings;
        try {
            client = RawClient.connect(
                    new Socket(), new InetSocketAddress(host, port), Duration.ofSeconds(1), Duration.ZERO);
        } catch (IOException fault) {
            throw new KafkaException("no connection to host=" + host, fault);
        }
        name = "broker=%s:%d clientPort=%d".formatted(host, port, client.localPort());
        Background.run(this::read);
    }

    CompletableFuture<AbstractResponse> send(AbstractRequest request) {
        sentMs = Work.nowMs();
        Call call = new Call(
                new RequestHeader(request.apiKey(), request.version(), "probe", ++correlationId),
                sentMs,
                new CompletableFuture<>());
        calls.add(call);
        try {
            client.send(call.header(), request);
        } catch (IOException closed) {
            close();
        }
        return call.response();
    }

    AbstractResponse call(AbstractRequest request) {
        return await(send(request));
    }

    /** Closes the connection and throws if the response does not come soon. */
    AbstractResponse await(Future<AbstractResponse> response) {
        try {
            return Work.await(response, LIMIT_MS);
        } catch (KafkaException failed) {
            close();
            throw failed;
        }
    }

    private void read() {
        try {
            ByteBuffer frame;
            do {
                frame = client.readFrame();
            } while (complete(frame));
        } catch (IOException closed) {
            // Faults close connections. The open calls fail below.
        } catch (RuntimeException damaged) {
            findings.add(Check.RESPONSE_MISSING, "%s, but got bytes that cause %s", this, damaged);
        } finally {
            close();
        }
    }

    private boolean complete(ByteBuffer frame) {
        Call call = calls.peek();
        if (call == null || frame.getInt(0) != call.header().correlationId()) {
            findings.add(Check.RESPONSE_MISSING, "%s, but got correlationId=%d", this, frame.getInt(0));
            return false;
        }
        AbstractResponse response = AbstractResponse.parseResponse(frame, call.header());
        respondedMs = Work.nowMs();
        calls.remove();
        call.response().complete(response);
        return true;
    }

    boolean isOpen() {
        return !client.isClosed();
    }

    boolean hasResponded() {
        return respondedMs > 0;
    }

    int inFlight() {
        return calls.size();
    }

    long sentMs() {
        return sentMs;
    }

    /** Since when the next response is due; now if none is. */
    long waitsSinceMs() {
        Call call = calls.peek();
        return call == null ? Work.nowMs() : Math.max(call.sentMs(), respondedMs);
    }

    @Override
    public String toString() {
        Call call = calls.peek();
        return "the connection to %s waits for %s"
                .formatted(
                        name,
                        call == null
                                ? "nothing"
                                : "apiKey=%s correlationId=%d"
                                        .formatted(
                                                call.header().apiKey(),
                                                call.header().correlationId()));
    }

    @Override
    public void close() {
        Utils.closeQuietly(client, "probe");
        calls.forEach(call -> call.response().completeExceptionally(new IOException("closed: " + name)));
    }
}
