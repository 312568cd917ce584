package io.gregor.contracts.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.gregor.contracts.format.Budget;
import io.gregor.contracts.format.Wanted;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.config.types.Password;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Responses that the registry of {@code SchemaRegistryIT} does not give. */
class RegistryClientTest {
    private final Map<String, String> responses = new ConcurrentHashMap<>();
    private HttpServer server;
    private RegistryClient client;

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            String body = responses.getOrDefault(
                    exchange.getRequestMethod() + " " + exchange.getRequestURI().getRawPath(), "{\"error_code\":404}");
            exchange.sendResponseHeaders(body.contains("error_code") ? 404 : 200, 0);
            exchange.getResponseBody().write(Utils.utf8(body));
            exchange.close();
        });
        server.start();
        client = new RegistryClient(
                new RegistryConfig("http://127.0.0.1:" + server.getAddress().getPort(), new Password(""), null),
                work -> new Thread(work).start());
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    @Test
    void guidMustBelongToTheSubject() {
        UUID guid = new UUID(1, 2);
        ByteBuffer header =
                ByteBuffer.allocate(17).put((byte) 1).putLong(1).putLong(2).flip();
        responses.putAll(Map.of(
                "GET /schemas/guids/" + guid,
                "{\"schema\":\"\\\"int\\\"\"}",
                "POST /subjects/a%2Fb",
                "{\"id\":1}",
                "POST /subjects/other",
                "{\"error_code\":40403}"));

        assertThat(client.find(SchemaId.read("a/b", header))
                        .join()
                        .orElseThrow()
                        .schema()
                        .read(new byte[] {14}, Wanted.ALL, new Budget()))
                .hasToString("7");
        assertThat(client.find(new SchemaId("other", 0, guid)).join()).isEmpty();
    }

    @Test
    void wrongAddressIsAFailureAndNoVerdict() {
        assertThatThrownBy(() -> client.find(new SchemaId("a", 1, null)).join()).hasMessageContaining("status=404");
    }
}
