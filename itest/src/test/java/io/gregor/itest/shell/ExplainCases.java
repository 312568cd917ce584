package io.gregor.itest.shell;

import static io.gregor.itest.cluster.Waits.soon;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.gregor.itest.GregorProcess;
import io.gregor.itest.SharedCluster;
import io.gregor.itest.cluster.Cluster;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** {@code client:explain} across brokers. On a busy machine it may find further causes, which this test allows. */
public class ExplainCases {
    private final Cluster cluster = SharedCluster.borrow();
    private final WatchedClients clients = new WatchedClients(cluster);

    @AfterEach
    void stop() {
        clients.close();
    }

    @Test
    void namesTheQuotaOfAProducerOnAnotherBrokerAndFindsTheFetchesOfAGroup() throws IOException {
        cluster.topics().create("explained", List.of(1));
        shell("quota:set --client throttled producer_byte_rate=1000");
        try {
            clients.produce("throttled", "explained", 200_000, 1_000);
            AtomicLong read = clients.consume("reader", "explained", 0, "group.id=explained-group");
            soon().until(() -> read.get() > 0
                    && cluster.shell(1, "connection:list client-id=throttled")
                            .output()
                            .contains("and throttled"));

            assertThat(shell("client:explain throttled --for 1s"))
                    .contains(
                            "the quota producer_byte_rate=1000 of client-id=throttled",
                            "Produce request",
                            "on broker 1",
                            "`quota:set producer_byte_rate=2000 --client throttled`");
            assertThat(cluster.shell(1, "tune:show").output())
                    .contains("quota=producer_byte_rate throttles client.id=throttled");
            soon().untilAsserted(() -> assertThat(shell("client:explain explained-group --for 1s"))
                    .contains("client.id=reader", "long poll")
                    .doesNotContain("quota"));
            JsonNode json = new ObjectMapper().readTree(shell("client:explain throttled --for 1s -o json"));
            assertThat(ShellPage.ofTheNode().jsonObjects())
                    .filteredOn(object -> object.command().equals("client:explain"))
                    .isNotEmpty()
                    .allSatisfy(object -> assertThat(JsonShell.names(json, object.path()))
                            .containsExactlyInAnyOrderElementsOf(object.names()));
        } finally {
            shell("quota:unset --client throttled");
        }
    }

    private String shell(String command) {
        GregorProcess.Finished finished = cluster.shell(2, command);
        assertThat(finished.status()).as(finished.output()).isZero();
        return finished.output();
    }
}
