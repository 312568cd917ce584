package io.gregor.junit.wire;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gregor.junit.client.Client;
import io.gregor.junit.client.NotYetException;
import io.gregor.testkit.RawClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.RequestUtils;
import org.apache.kafka.common.utils.Utils;

/** Sends requests to the running brokers, each on a new connection. Shared: any thread. */
final class Brokers {
    /** For a request that waits for replicas or the controller. */
    static final int TIMEOUT_MS = 20_000;

    /** Faults and guard rails leave this client alone. */
    private static final String CLIENT_ID = "gregor-junit";

    private static final byte[] LOOPBACK = {127, 0, 0, 1};
    private static final Duration LIMIT = Duration.ofSeconds(30);

    private final Supplier<Map<Integer, Integer>> ports;
    private final String password;

    Brokers(Supplier<Map<Integer, Integer>> ports, String password) {
        this.ports = ports;
        this.password = password;
    }

    List<Integer> running() {
        List<Integer> ids = ports.get().keySet().stream().sorted().toList();
        NotYetException.unless(!ids.isEmpty(), "all brokers are stopped or paused");
        return ids;
    }

    int any() {
        return running().get(0);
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
        AbstractResponse response = send(broker, request);
        for (Errors error : response.errorCounts().keySet()) {
            if (error != Errors.NONE && !List.of(expected).contains(error)) {
                String seen = "broker=" + broker + " answers " + response.apiKey().name + " with error=" + error;
                throw error.exception() instanceof RetriableException
                        ? new NotYetException(seen)
                        : new IllegalArgumentException(seen + ": " + reason(response, error));
            }
        }
        return type.cast(response.data());
    }

    private static String reason(AbstractResponse response, Errors error) {
        Matcher given = Pattern.compile("[eE]rrorMessage='([^'].*?)'[,)]").matcher(response.toString());
        return given.find() ? given.group(1) : error.message();
    }

    private AbstractResponse send(int broker, ApiMessage request) {
        Integer port = ports.get().get(broker);
        if (port == null) {
            throw new NotYetException(broker < 0 ? "there is no leader" : "broker=" + broker + " is stopped or paused");
        }
        try (RawClient connection = RawClient.connect(
                new Socket(Proxy.NO_PROXY),
                new InetSocketAddress(InetAddress.getByAddress(LOOPBACK), port),
                LIMIT,
                LIMIT)) {
            if (!password.isEmpty()) {
                byte[] login = ("\0" + Client.USER + "\0" + password).getBytes(UTF_8);
                exchange(connection, new SaslHandshakeRequestData().setMechanism("PLAIN"));
                exchange(connection, new SaslAuthenticateRequestData().setAuthBytes(login));
            }
            return exchange(connection, request);
        } catch (IOException fault) {
            throw new NotYetException("broker=" + broker + " does not answer: " + fault);
        }
    }

    private static AbstractResponse exchange(RawClient connection, ApiMessage request) throws IOException {
        ApiKeys api = ApiKeys.forId(request.apiKey());
        short version = api.latestVersion(false);
        RequestHeader header = new RequestHeader(api, version, CLIENT_ID, 0);
        connection.sendFrame(
                Utils.toArray(RequestUtils.serialize(header.data(), header.headerVersion(), request, version)));
        return connection.receive(api, version, 0);
    }
}
