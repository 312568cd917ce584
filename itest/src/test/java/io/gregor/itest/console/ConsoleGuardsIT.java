package io.gregor.itest.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gregor.itest.GregorProcess;
import io.gregor.itest.SharedNode;
import io.gregor.itest.console.ConsoleClient.Reply;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.Test;

/** The console's HTTP API for the node's own user, and for strangers and foreign pages. */
class ConsoleGuardsIT {
    private final GregorProcess node = SharedNode.borrow();
    private final ConsoleClient stranger = new ConsoleClient(SharedNode.HTTP.getPort());

    private Map<String, String> token() {
        String address = node.shell("console:open").output().strip();
        assertThat(address).startsWith(SharedNode.HTTP + "/console/#token=");
        return Map.of("token", address.split("token=")[1]);
    }

    @Test
    void aStrangerLearnsOnlyWhetherTheNodeIsWell() throws IOException {
        assertThat(stranger.get("/api/status").json().fieldNames())
                .toIterable()
                .containsExactly("ready", "state", "takesTokens", "takesPasswords");

        for (var path : stranger.get("/api/openapi.json").json().get("paths").properties()) {
            if (!List.of("/api/status", "/api/openapi.json").contains(path.getKey())) {
                Reply reply = stranger.send(path.getValue().has("get") ? "GET" : "POST", path.getKey(), "{}");
                assertThat(reply.status()).as(path.getKey()).isEqualTo(401);
            }
        }
    }

    @Test
    void everyAllowedCommandIsOneOfTheShellAndPrintsJson() throws IOException {
        ConsoleClient owner = stranger.loggedIn(token());

        for (var command : owner.get("/api/session").json().get("commands")) {
            assertThat(node.shell("help " + command.asText()).output()).contains("-o json");
            if (command.asText().matches("(?!acl:).*:list")) {
                Reply reply = owner.get("/api/" + command.asText().replace(':', '/'));
                assertThat(reply.json().path("result").isArray())
                        .as(reply.body())
                        .isTrue();
            }
        }
    }

    @Test
    void aTokenWorksOnceAndASessionUntilItIsEnded() throws IOException {
        Map<String, String> token = token();
        ConsoleClient owner = stranger.loggedIn(token);

        assertThat(stranger.post("/api/session", token).status()).isEqualTo(401);
        assertThat(owner.send("DELETE", "/api/session", "").status()).isEqualTo(200);
        assertThat(owner.get("/api/node/show").status()).isEqualTo(401);
    }

    @Test
    void aWrongHostIsRefusedEvenWithASession() throws IOException {
        ConsoleClient owner = stranger.loggedIn(token());

        for (String path : List.of("/console/", "/api/status", "/api/node/show")) {
            assertThat(owner.with("Host", "rebound.example:9404").get(path).status())
                    .isEqualTo(421);
            assertThat(owner.with("Host", "localhost:8080").get(path).status()).isEqualTo(200);
        }
    }

    @Test
    void aPageOfAnotherOriginChangesNothing() throws IOException {
        ConsoleClient owner = stranger.loggedIn(token());
        String setting = "max.connections.per.ip=77";

        for (ConsoleClient foreign : List.of(
                owner.with("Origin", "https://foreign.example"),
                owner.with("Origin", "http://127.0.0.1:1"),
                owner.with("Origin", "null"),
                owner.with("Sec-Fetch-Site", "same-site"))) {
            assertThat(foreign.change("config:set", setting).status()).isEqualTo(403);
            assertThat(foreign.send("OPTIONS", "/api/config/set", "").head()).doesNotContain("access-control");
        }
        assertThat(owner.with("Content-Type", "text/plain")
                        .change("config:set", setting)
                        .status())
                .isEqualTo(415);
        assertThat(owner.get("/api/config/set?arg=" + setting).status()).isEqualTo(405);

        assertThat(node.shell("config:show").output()).doesNotContain("max.connections.per.ip");
    }

    @Test
    void onlyTheCommandsAndOptionsOfTheTableRun() throws IOException {
        ConsoleClient owner = stranger.loggedIn(token());

        assertThat(owner.change("felix:stop", "0").status()).isEqualTo(404);
        assertThat(owner.get("/api/console/open").status()).isEqualTo(404);
        assertThat(owner.get("/api/topic/list?arg=-o&arg=text").status()).isEqualTo(400);
        assertThat(owner.get("/api/plugin/show?arg=x;felix:lb").body()).contains("no plugin=x;felix:lb");
        for (String body : List.of("", "[]", "{", "{\"arguments\":[1]}", "{\"arguments\":\"x\"}")) {
            assertThat(owner.send("POST", "/api/config/set", body).status()).isEqualTo(400);
        }
        assertThat(owner.get("/console/../openapi.json").status()).isEqualTo(404);
    }

    @Test
    void aScriptIsNeverSentAsAPageAndNoPageMayRunOne() throws IOException {
        Reply echo = stranger.loggedIn(token()).get("/api/plugin/show?arg=%3Cscript%3E");
        Reply page = stranger.get("/console/");

        assertThat(echo.json().get("error").asText()).contains("<script>");
        assertThat(echo.head()).contains("content-type: application/json", "x-content-type-options: nosniff");
        assertThat(page.head())
                .contains("default-src 'none'; script-src 'self'", "frame-ancestors 'none'")
                .doesNotContain("unsafe", "set-cookie");
    }

    @Test
    void aBusyNodeKeepsItsHistoryWithoutAViewer() throws Exception {
        ConsoleClient owner = stranger.loggedIn(token());
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", node.bootstrap()))) {
            await().atMost(Duration.ofMinutes(2)).untilAsserted(() -> {
                long lookedMs = owner.get("/api/flow").json().get("nowMs").asLong();
                await().atMost(Duration.ofMinutes(1))
                        .pollInterval(Duration.ofMillis(25))
                        .until(() -> {
                            admin.describeCluster().clusterId().get();
                            return System.currentTimeMillis() > lookedMs + 9_000;
                        });

                var points = owner.get("/api/flow?afterMs=" + lookedMs).json().get("points");

                assertThat(points.path(0).path("toMs").asLong()).isBetween(lookedMs, lookedMs + 8_900);
                assertThat(points.path(0).path("requestsPerS").asDouble()).isPositive();
            });
        }
    }
}
