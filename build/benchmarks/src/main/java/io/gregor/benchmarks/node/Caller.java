package io.gregor.benchmarks.node;

import io.gregor.benchmarks.cluster.Node;
import io.gregor.benchmarks.cluster.Request;
import io.gregor.benchmarks.cluster.Steps;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.Optional;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractResponse;

/** A blocking connection to a node for single requests. It connects when it is needed. Owned by the main thread. */
final class Caller implements AutoCloseable {
    private static final int TIMEOUT_MS = 180_000;

    private final Node node;
    private Socket socket = new Socket();

    Caller(Node node) {
        this.node = node;
    }

    Node node() {
        return node;
    }

    void send(Request request) throws IOException {
        if (!socket.isConnected()) {
            socket.setTcpNoDelay(true);
            socket.setSoTimeout(TIMEOUT_MS);
            // Thousands of closed connections would hold their ports for a minute.
            socket.setSoLinger(true, 0);
            socket.connect(node.address());
        }
        socket.getOutputStream().write(request.frame().array());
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
            socket.close();
            socket = new Socket();
            node.pid();
            return Optional.empty();
        }
        Errors error = Request.error(response);
        if (error != Errors.NONE && !(error.exception() instanceof RetriableException)) {
            throw new IllegalStateException("a request failed: error=" + error + " " + request);
        }
        return error == Errors.NONE ? Optional.of(response.data()) : Optional.empty();
    }

    /** Repeats the request until it succeeds. */
    void await(Request request) throws Exception {
        Steps.poll("the success of " + request, () -> tryCall(request).isPresent());
    }

    private AbstractResponse read(Request request) throws IOException {
        DataInputStream input = new DataInputStream(socket.getInputStream());
        byte[] length = new byte[Integer.BYTES];
        input.readFully(length);
        byte[] response = new byte[ByteBuffer.wrap(length).getInt()];
        input.readFully(response);
        return request.parse(ByteBuffer.wrap(response), 0);
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
