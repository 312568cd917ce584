package io.gregor.itest.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gregor.itest.GregorProcess;
import io.gregor.itest.SharedNode;
import io.gregor.itest.Thorough;
import io.gregor.itest.console.ConsoleClient.Reply;
import io.gregor.itest.plugins.TallyPlugin;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** A plugin's metrics, commands and routes while it is replaced and removed. */
@Thorough
class PluginsAreOperatedIT {
    private static final String PLUGIN = "{plugin=\"com.example.tally\"";

    private final GregorProcess node = SharedNode.borrow();
    private final ConsoleClient stranger = new ConsoleClient(SharedNode.HTTP.getPort());

    @AutoClose("shutdown")
    private final ExecutorService threads = Executors.newCachedThreadPool();

    private List<String> metrics() throws IOException {
        return stranger.get("/metrics")
                .body()
                .lines()
                .filter(line -> line.startsWith("plugin_tally"))
                .toList();
    }

    @Test
    void theServingVersionAnswersAndTheCountsContinue() throws Exception {
        String token = node.shell("console:open").output().strip().split("token=")[1];
        ConsoleClient owner = stranger.loggedIn(Map.of("token", token));
        try (TallyPlugin tally = TallyPlugin.deploy(node)) {
            List<Future<Reply>> waiting = Stream.generate(() -> threads.submit(() -> owner.change("tally:wait")))
                    .limit(8)
                    .toList();
            try {
                await().until(() -> metrics().contains("plugin_tally_total" + PLUGIN + ",topic=\"waiting\"} 8"));
                assertThat(owner.get("/api/tally/list").status()).isEqualTo(503);
                assertThat(node.shell("plugin:metrics -o json").output())
                        .contains("\"metric\":\"tally\",\"labels\":[\"topic=waiting\"],\"value\":8}");

                tally.drop(2);
                await().until(() -> {
                    String answer = tally.answering();
                    assertThat(answer).startsWith("version=");
                    return answer.startsWith("version=2");
                });
                assertThat(metrics()).contains("plugin_tally_version" + PLUGIN + "} 2");
                await().until(() ->
                        owner.get("/api/plugin/list").column("state").contains("leaving"));
            } finally {
                node.shell("tally:add go");
            }
            for (Future<Reply> reply : waiting) {
                assertThat(reply.get().body()).contains("version=1");
            }
            await().until(() -> !node.shell("plugin:list").output().contains("leaving"));

            tally.drop(3);
            await().until(() -> node.shell("plugin:list").output().contains("broken"));

            assertThat(tally.answering()).startsWith("version=2");
            assertThat(owner.get("/api/tally/list").column("count")).containsExactly("1", "8");
            assertThat(metrics()).contains("plugin_tally_version" + PLUGIN + "} 2");
        }
        await().untilAsserted(() -> assertThat(metrics()).isEmpty());
        assertThat(owner.get("/api/tally/list").status()).isEqualTo(404);
    }
}
