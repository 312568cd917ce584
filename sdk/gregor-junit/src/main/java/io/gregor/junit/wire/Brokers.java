package io.gregor.junit.wire;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gregor.junit.client.NotYetException;
import io.gregor.testkit.RawClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/** Sends requests to the running brokers, and leaves no connection that a test could see. Shared: any thread. */
final class Brokers {
    /** For a request that waits for replicas or the controller. */
    static final int TIMEOUT_MS = 20_000;

    private static final byte[] LOOPBACK = {127, 0, 0, 1};
    private static final Duration LIMIT = Duration.ofSeconds(30);

    /** By port; null outside of {@link #connected}. */
    private static final ThreadLocal<@Nullable Map<Integer, RawClient>> OPEN = new ThreadLocal<>();

    private final Supplier<Map<Integer, Integer>> ports;
    private final String user;
    private final String password;

    Brokers(Supplier<Map<Integer, Integer>> ports, String user, String password) {
        this.ports = ports;
        this.user = user;
        this.password = password;
    }

    Brokers as(String otherUser, String otherPassword) {
        return new Brokers(ports, otherUser, otherPassword);
    }

    List<Integer> running() {
        List<Integer> ids = ports.get().keySet().stream().sorted().toList();
        NotYetException.unless(!ids.isEmpty(), "all brokers are stopped or paused");
        return ids;
    }

    int any() {
        return running().get(0);
    }

    void connected(Runnable steps) {
        Map<Integer, RawClient> open = new HashMap<>();
        OPEN.set(open);
        try {
            steps.run();
        } finally {
            OPEN.remove();
            open.values().forEach(Brokers::close);
        }
    }

    /** The answer, if all running brokers give the same. */
    <T> T agreed(Function<Integer, T> question) {
        List<T> answers = running().stream().map(question).distinct().toList();
        if (answers.size() > 1) {
            throw new NotYetException("the brokers differ: " + answers);
        }
        return answers.get(0);
    }

    /** Throws for an error in the response, unless it is one of the expected. */
    <T extends ApiMessage> T call(int broker, ApiMessage request, Class<T> type, Errors... expected) {
        ApiMessage response = send(broker, request);
        Messages.errors(response).forEach((error, reason) -> {
            if (!List.of(expected).contains(error)) {
                String seen = "broker=" + broker + " answers " + Messages.api(request) + " with error=" + error + ": "
                        + reason;
                throw error.exception() instanceof RetriableException
                        ? new NotYetException(seen)
                        : new IllegalArgumentException(seen);
            }
        });
        return type.cast(response);
    }

    private ApiMessage send(int broker, ApiMessage request) {
        Integer port = ports.get().get(broker);
        if (port == null) {
            throw new NotYetException(broker < 0 ? "there is no leader" : "broker=" + broker + " is stopped or paused");
        }
        Map<Integer, RawClient> open = OPEN.get();
        RawClient connection = open == null ? null : open.remove(port);
        try {
            if (connection == null) {
                connection = RawClient.connect(
                        new Socket(Proxy.NO_PROXY),
                        new InetSocketAddress(InetAddress.getByAddress(LOOPBACK), port),
                        LIMIT,
                        LIMIT);
                logIn(connection);
            }
            ApiMessage response = Messages.exchange(connection, request);
            if (open != null) {
                open.put(port, connection);
                connection = null;
            }
            return response;
        } catch (IOException fault) {
            throw new NotYetException("broker=" + broker + " does not answer: " + fault);
        } finally {
            close(connection);
        }
    }

    private void logIn(RawClient connection) throws IOException {
        if (!password.isEmpty()) {
            byte[] login = ("\0" + user + "\0" + password).getBytes(UTF_8);
            Messages.exchange(connection, new SaslHandshakeRequestData().setMechanism("PLAIN"));
            Messages.exchange(connection, new SaslAuthenticateRequestData().setAuthBytes(login));
        }
    }

    private static void close(@Nullable RawClient connection) {
        Utils.closeQuietly(connection, "a connection to a broker");
    }
}
