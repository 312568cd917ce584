package io.gregor.itest.security;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.gregor.itest.GregorProcess;
import io.gregor.itest.LongRun;
import io.gregor.itest.plugins.PublishedPlugins;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.SaslAuthenticateResponse;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Strimzi's OAuth library, as published, validates tokens with the keys of an issuer, and is replaced live. */
@LongRun(property = PublishedPlugins.DIRECTORY, inGroup = "")
class StrimziOAuthIT {
    private static final String PLUGIN = "strimzi-oauth";
    private static final String OAUTH = "listener.name.oauth.oauthbearer.";

    @TempDir
    Path home;

    private final int port = GregorProcess.freePort();
    private final AtomicInteger keyRequests = new AtomicInteger();
    private TokenIssuer issuer;
    private HttpServer keys;

    @BeforeEach
    void serveKeys() throws Exception {
        issuer = new TokenIssuer();
        byte[] jwks = Files.readAllBytes(issuer.jwks(home.resolve("jwks.json")));
        keys = HttpServer.create(new InetSocketAddress("127.0.0.1", GregorProcess.freePort()), 0);
        keys.createContext("/jwks", exchange -> {
            try (exchange) {
                keyRequests.incrementAndGet();
                exchange.getResponseHeaders().set("Content-Type", "application/json");
                exchange.sendResponseHeaders(200, jwks.length);
                exchange.getResponseBody().write(jwks);
            }
        });
        keys.start();
    }

    @AfterEach
    void stopKeys() {
        keys.stop(0);
    }

    @Test
    void itAuthenticatesBeforeAndAfterItIsReplaced() throws Exception {
        PublishedPlugins.deploy(home, PLUGIN, 1);
        try (GregorProcess node = start();
                SaslWire alice = login("alice")) {
            assertRefused(new TokenIssuer().token("eve", TokenIssuer.AUDIENCE, 600));
            int before = keyRequests.get();

            PublishedPlugins.deployLive(node, PLUGIN, 2);

            assertThat(keyRequests).as("the new version has fetched the keys").hasValueGreaterThan(before);
            assertThat(alice.isServed()).isTrue();
            try (SaslWire bob = login("bob")) {
                assertThat(bob.isServed()).isTrue();
                assertThat(node.shell("connection:list").output()).contains("User:alice", "User:bob");
            }
            assertRefused(issuer.token("alice", TokenIssuer.AUDIENCE, -600));
            assertThat(node.logText()).doesNotContain("ERROR [gregor-");
        }
    }

    private GregorProcess start() {
        int plain = GregorProcess.freePort();
        int controller = GregorProcess.freePort();
        return GregorProcess.launch(
                        "server.properties",
                        home,
                        plain,
                        controller,
                        "listeners=PLAINTEXT://127.0.0.1:%d,CONTROLLER://127.0.0.1:%d,OAUTH://127.0.0.1:%d"
                                .formatted(plain, controller, port),
                        "listener.security.protocol.map=PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,OAUTH:SASL_PLAINTEXT",
                        "listener.name.oauth.sasl.enabled.mechanisms=OAUTHBEARER",
                        "principal.builder.class=io.strimzi.kafka.oauth.server.OAuthKafkaPrincipalBuilder",
                        OAUTH + "sasl.server.callback.handler.class="
                                + "io.strimzi.kafka.oauth.server.JaasServerOauthValidatorCallbackHandler",
                        OAUTH + "sasl.jaas.config=" + OAuthBearerLoginModule.class.getName()
                                + " required unsecuredLoginStringClaim_sub=\"unused\""
                                + " oauth.check.access.token.type=\"false\""
                                + " oauth.custom.claim.check=\"@.scope == 'all'\""
                                + " oauth.valid.issuer.uri=\"" + TokenIssuer.ISSUER + "\""
                                + " oauth.jwks.endpoint.uri=\"http://127.0.0.1:"
                                + keys.getAddress().getPort() + "/jwks\";")
                .awaitReady();
    }

    private SaslWire login(String user) throws Exception {
        SaslWire wire = SaslWire.connect(port);
        wire.handshake("OAUTHBEARER");
        SaslAuthenticateResponse response =
                wire.authenticate(TokenIssuer.initialResponse(issuer.token(user, TokenIssuer.AUDIENCE, 600)));
        assertThat(response.error()).as(response.errorMessage()).isEqualTo(Errors.NONE);
        assertThat(new String(response.saslAuthBytes(), StandardCharsets.UTF_8)).isEmpty();
        return wire;
    }

    private void assertRefused(String token) throws IOException {
        try (SaslWire wire = SaslWire.connect(port)) {
            wire.handshake("OAUTHBEARER");
            assertThat(wire.authenticate(TokenIssuer.initialResponse(token)).error())
                    .isEqualTo(Errors.SASL_AUTHENTICATION_FAILED);
        }
    }
}
