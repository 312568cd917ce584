package io.gregor.benchmarks.node;

import io.gregor.benchmarks.cluster.Node;
import io.gregor.benchmarks.cluster.Request;
import io.gregor.benchmarks.cluster.Steps;
import io.gregor.testkit.RawClient;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.Optional;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractResponse;

/** Sends single requests over a {@link RawClient}, which it opens when it is needed. Owned by the main thread. */
final class Caller implements AutoCloseable {
    private static final Duration LIMIT = Duration.ofMinutes(3);

    private final Node node;
    private RawClient client;

    Caller(Node node) {
        this.node = node;
    }

    Node node() {
        return node;
    }

    void send(Request request) throws IOException {
        if (client == null) {
            Socket socket = new Socket();
            // Thousands of closed connections would hold their ports for a minute.
            socket.setSoLinger(true, 0);
            client = RawClient.connect(socket, node.address(), LIMIT, LIMIT);
        }
        client.sendBytes(request.frame().array());
    }

    /** The response to a request that was sent; throws if it has an error. */
    AbstractResponse receive(Request request) throws IOException {
        AbstractResponse response = read(request);
        Errors error = Request.error(response);
        if (error != Errors.NONE) {
            throw new IllegalStateException("a request failed: error=" + error + " " + request);
        }
        return response;
    }

    void requireError(Request request, Errors expected) throws IOException {
        send(request);
        Errors error = Request.error(read(request));
        if (error != expected) {
            throw new IllegalStateException("error=" + error + " must be " + expected + ": " + request);
        }
    }

    ApiMessage call(Request request) throws IOException {
        send(request);
        return receive(request).data();
    }

    /** The response; empty if the node does not take connections yet, or gives an error that a client would retry. */
    Optional<ApiMessage> tryCall(Request request) throws IOException {
        AbstractResponse response;
        try {
            send(request);
            response = read(request);
        } catch (IOException notYet) {
            close();
            node.pid();
            return Optional.empty();
        }
        return retriableError(request, response) == Errors.NONE ? Optional.of(response.data()) : Optional.empty();
    }

    /** The response, which may have errors that a client would retry. */
    ApiMessage callAllowingRetriable(Request request) throws IOException {
        send(request);
        AbstractResponse response = read(request);
        retriableError(request, response);
        return response.data();
    }

    /** Throws for an error that a client would not retry. */
    private static Errors retriableError(Request request, AbstractResponse response) {
        Errors error = Request.error(response);
        if (error != Errors.NONE && !(error.exception() instanceof RetriableException)) {
            throw new IllegalStateException("a request failed: error=" + error + " " + request);
        }
        return error;
    }

    /** Repeats the request until it succeeds. */
    void await(Request request) throws Exception {
        Steps.poll("the success of " + request, () -> tryCall(request).isPresent());
    }

    private AbstractResponse read(Request request) throws IOException {
        return request.parse(client.readFrame(), 0);
    }

    @Override
    public void close() throws IOException {
        if (client != null) {
            client.close();
            client = null;
        }
    }
}
