package io.gregor.itest.security;

import io.gregor.itest.cluster.Waits;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.security.cert.X509Certificate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.ClientUtils;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.network.NetworkSend;
import org.apache.kafka.common.network.Selectable;
import org.apache.kafka.common.network.Selector;
import org.apache.kafka.common.requests.MetadataRequest;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.common.security.plain.PlainLoginModule;
import org.apache.kafka.common.security.scram.ScramLoginModule;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.Timer;
import org.apache.kafka.common.utils.internals.LogContext;

/** One connection of Kafka's Java client, with its TLS and SASL. Owned by one thread at a time. */
public final class JavaLogin implements AutoCloseable {
    private static final String ID = "0";
    private static final long POLL_MS = 200;

    /** Without a limit, a client without TLS takes a TLS alert for a size, and allocates 336 MiB. */
    private static final int MAX_RESPONSE_BYTES = 1 << 20;

    private final String clientId;
    private final Selector selector;

    private JavaLogin(String clientId, Map<String, Object> settings) {
        Map<String, Object> all = new HashMap<>(settings);
        all.put("bootstrap.servers", "127.0.0.1:1");
        AdminClientConfig config = new AdminClientConfig(all);
        this.clientId = clientId;
        this.selector = new Selector(
                MAX_RESPONSE_BYTES,
                Selector.NO_IDLE_TIMEOUT_MS,
                new Metrics(),
                Time.SYSTEM,
                "login",
                Map.of(),
                false,
                ClientUtils.createChannelBuilder(config, Time.SYSTEM, new LogContext()),
                new LogContext());
    }

    /** Connects and asks for the metadata. Returns the open connection, or nothing if the client does not get in. */
    public static Optional<JavaLogin> at(int port, String clientId, Map<String, Object> settings) {
        JavaLogin login = new JavaLogin(clientId, settings);
        if (login.getsIn(port)) {
            return Optional.of(login);
        }
        login.close();
        return Optional.empty();
    }

    /** Like {@link #at}, and closes the connection. */
    public static boolean getsIn(int port, String clientId, Map<String, Object> settings) {
        Optional<JavaLogin> login = at(port, clientId, settings);
        login.ifPresent(JavaLogin::close);
        return login.isPresent();
    }

    /** The settings for TLS with these trusted authorities. */
    public static Map<String, Object> trusting(X509Certificate... authorities) {
        return Map.of(
                "security.protocol", "SSL",
                "ssl.truststore.type", "PEM",
                "ssl.truststore.certificates",
                        Stream.of(authorities).map(TestStores::pem).collect(Collectors.joining()));
    }

    /** The settings for a client certificate. */
    public static Map<String, Object> presenting(TestKey key) {
        return Map.of(
                "ssl.keystore.type",
                "PEM",
                "ssl.keystore.key",
                key.keyPem(),
                "ssl.keystore.certificate.chain",
                key.chainPem());
    }

    /** The settings for PLAIN or SCRAM. */
    public static Map<String, Object> sasl(SecurityProtocol protocol, String mechanism, String user, String password) {
        Class<?> module = mechanism.equals("PLAIN") ? PlainLoginModule.class : ScramLoginModule.class;
        return Map.of(
                "security.protocol",
                protocol.name,
                "sasl.mechanism",
                mechanism,
                "sasl.jaas.config",
                "%s required username=\"%s\" password=\"%s\";".formatted(module.getName(), user, password));
    }

    /** Joins settings, of which the later ones win. */
    public static Map<String, Object> with(List<Map<String, Object>> parts) {
        Map<String, Object> all = new HashMap<>();
        parts.forEach(all::putAll);
        return all;
    }

    /** Whether the open connection still gets a response. */
    public boolean isServed() {
        MetadataRequest request = new MetadataRequest.Builder(List.of(), false).build();
        selector.send(new NetworkSend(
                ID, request.toSend(new RequestHeader(request.apiKey(), request.version(), clientId, 0))));
        return pollUntil(() -> !selector.completedReceives().isEmpty());
    }

    private boolean getsIn(int port) {
        try {
            selector.connect(
                    ID,
                    new InetSocketAddress("127.0.0.1", port),
                    Selectable.USE_DEFAULT_BUFFER_SIZE,
                    Selectable.USE_DEFAULT_BUFFER_SIZE);
        } catch (IOException closed) {
            return false;
        }
        return pollUntil(() ->
                        selector.isChannelReady(ID) && selector.channel(ID).isConnected())
                && isServed();
    }

    /** Returns false if the connection ends first. */
    private boolean pollUntil(BooleanSupplier isDone) {
        Timer limit = Time.SYSTEM.timer(Waits.LIMIT);
        do {
            limit.update();
            if (limit.isExpired()) {
                throw new AssertionError("the node neither answers nor closes the connection of client=" + clientId);
            }
            try {
                selector.poll(POLL_MS);
            } catch (IOException fault) {
                throw new UncheckedIOException(fault);
            }
        } while (selector.disconnected().isEmpty() && !isDone.getAsBoolean());
        return selector.disconnected().isEmpty();
    }

    @Override
    public void close() {
        selector.close();
    }
}
