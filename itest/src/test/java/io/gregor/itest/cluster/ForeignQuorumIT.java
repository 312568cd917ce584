package io.gregor.itest.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gregor.itest.GregorProcess;
import io.gregor.itest.GregorProcess.Finished;
import io.gregor.itest.LongRun;
import io.gregor.itest.Thorough;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A controller that is installed anew costs no metadata, and makes no silent second cluster. */
@Thorough
class ForeignQuorumIT {
    private static final String METADATA = "data/__cluster_metadata-0";
    private static final String SEGMENT = METADATA + "/00000000000000000000.log";

    /** How long a new node waits for a sign of an older cluster, on a busy machine. */
    private static final List<String> PATIENT =
            List.of("controller.quorum.request.timeout.ms=20000", "controller.quorum.fetch.timeout.ms=20000");

    @TempDir
    Path directory;

    @Test
    void aBrokerKeepsItsMetadataWhenItsOnlyControllerIsInstalledAnew() throws Exception {
        try (NodesOfOneCluster nodes = NodesOfOneCluster.withVoters(directory, 1)) {
            GregorProcess controller = nodes.with(PATIENT).controller(1);
            GregorProcess broker = nodes.with(List.of()).broker(2).awaitReady();
            try (Admin admin = nodes.admin()) {
                admin.createTopics(List.of(new NewTopic("orders", 1, (short) 1)))
                        .all()
                        .get();
            }
            await().until(() -> Files.exists(broker.home().resolve("data/orders-0")));
            controller.kill();
            byte[] before = Files.readAllBytes(broker.home().resolve(SEGMENT));
            Utils.delete(controller.home().toFile());

            controller.launchAgain();
            assertThat(controller.awaitExit()).as("it does not format itself").isOne();
            assertThat(controller.consoleText()).contains("calls this controller");

            GregorProcess anew = nodes.controller(1).awaitControllerReady();
            assertThat(broker.awaitExit()).as("a running broker").isOne();
            broker.launchAgain();
            assertThat(broker.awaitExit()).as("a starting broker").isOne();
            assertThat(broker.consoleText().lines().filter(line -> line.startsWith("gregor: ")))
                    .hasSize(2)
                    .allMatch(line -> line.contains("leads another quorum"));
            try (GregorProcess changed = GregorProcess.launch(
                    "broker.properties",
                    broker.home(),
                    broker.port(),
                    anew.controllerPort(),
                    "node.id=2",
                    "controller.quorum.voters=5@127.0.0.1:" + anew.controllerPort())) {
                assertThat(changed.awaitExit()).as("a broker with other voters").isOne();
                assertThat(changed.consoleText()).contains("must keep the ids [1]");
            }
            assertThat(Arrays.copyOf(Files.readAllBytes(broker.home().resolve(SEGMENT)), before.length))
                    .isEqualTo(before);

            anew.kill();
            Finished recovered = GregorProcess.gregor(
                    anew.home(),
                    "recover",
                    GregorProcess.DISTRIBUTION
                            .resolve("config/controller.properties")
                            .toString(),
                    "--home=" + anew.home(),
                    "--override=listeners=CONTROLLER://127.0.0.1:" + anew.controllerPort(),
                    "--override=controller.quorum.voters=1@127.0.0.1:" + anew.controllerPort(),
                    "--from=" + broker.home().resolve(METADATA),
                    "--yes");
            assertThat(recovered.status()).as(recovered.output()).isZero();
            anew.launchAgain();
            broker.restart();
            try (Admin admin = nodes.admin()) {
                assertThat(admin.listTopics().names().get()).contains("orders");
            }
            assertThat(broker.home().resolve("data/orders-0")).isDirectory();
        }
    }

    @Test
    @LongRun(property = LongRun.VARIANTS)
    void aSecondStandaloneControllerIsRefusedOrReported() throws Exception {
        try (NodesOfOneCluster nodes = NodesOfOneCluster.withBootstrapServers(directory, 1, 2)) {
            GregorProcess first = nodes.controller(1, "--standalone").awaitControllerReady();

            GregorProcess second = nodes.with(PATIENT).controller(2, "--standalone");
            assertThat(second.awaitExit()).isOne();
            assertThat(second.consoleText()).contains("(--standalone)", "belongs to another quorum");

            first.kill();
            second.launchAgain();
            second.awaitControllerReady();
            first.launchAgain();
            await().until(() -> first.consoleText().contains(second.controllerPort() + " leads another quorum"));
            assertThat(List.of(first, second)).allMatch(GregorProcess::isAlive);
        }
    }
}
