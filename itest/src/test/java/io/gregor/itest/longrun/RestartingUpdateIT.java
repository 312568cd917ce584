package io.gregor.itest.longrun;

import static io.gregor.itest.cluster.Waits.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.itest.Background;
import io.gregor.itest.LongRun;
import io.gregor.itest.cluster.Cluster;
import io.gregor.itest.cluster.ClusterNode;
import io.gregor.itest.cluster.GregorNode;
import io.gregor.itest.cluster.NodeSpec;
import io.gregor.itest.update.NextRelease;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs {@code gregor update --cluster --restart} under {@link DefaultClients}, with good and bad releases, and prints the
 * clients' pauses. With {@code gregor.it.kafka.libs}, it prints those of two rolling restarts of Kafka too.
 */
@LongRun(property = "gregor.it.restarts", inGroup = "true")
class RestartingUpdateIT {
    private static final String ROLL = " --cluster --restart --for 5s";
    private static final List<String> SECRET = List.of("gregor.cluster.secret=the-secret-of-this-test");

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path folder;

    @Test
    void noErrorReachesAnApplication() throws Exception {
        Path good = NextRelease.in(folder, "9.0.1").needingARestart().directory();
        Path dead = NextRelease.in(folder, "9.0.2").failingToStart().directory();
        Path worse =
                NextRelease.in(folder, "9.0.3").needingARestart().doingWorse().directory();
        underLoad(spec -> new GregorNode(spec.with(SECRET)).supervised(), roll -> {
            assertThat(run(roll, "update " + good)).contains("updated: 9.0.1 nodes=1,2,3");
            assertThat(run(roll, "shell update:undo")).containsPattern("undone: \\S+ nodes=1,2,3");
            assertThat(run(roll, "update " + dead))
                    .containsOnlyOnce("tries 9.0.2")
                    .containsPattern("rolled back: .* has not started");
            assertThat(run(roll, "update " + worse))
                    .containsOnlyOnce("tries 9.0.3")
                    .containsPattern("rolled back: .* errors");
            roll.cluster().stop(3);
            CompletableFuture<String> waiting = Background.supply(() -> run(roll, "update " + good));
            soon().until(() ->
                    roll.cluster().shell(1, "update:show --cluster").output().contains("leads an update"));
            roll.cluster().restart(3);
            assertThat(waiting.join()).containsSubsequence("waiting: node 3 is down", "updated: 9.0.1 nodes=1,2,3");
            roll.assertUnharmed();
        });
    }

    @Test
    @EnabledIfSystemProperty(named = "gregor.it.kafka.libs", matches = ".+")
    void kafkaLosesNothingEither() throws Exception {
        underLoad(spec -> new KafkaNode(spec, RunOptions.requireKafkaLibs()), roll -> {
            for (String way : List.of("there", "back")) {
                List<ClientReport> reports =
                        roll.clients().during(() -> List.of(2, 3, 1).forEach(node -> roll.restart(way, node)));
                System.out.println("pauses: Kafka " + way + " " + reports);
                assertThat(reports).extracting(ClientReport::lost).containsOnly(0);
            }
        });
    }

    private void underLoad(Function<NodeSpec, ClusterNode> program, Consumer<Roll> steps) throws Exception {
        DefaultClients.assertInstalled();
        try (Cluster cluster = new Cluster(folder, Cluster.BROKERS, program)) {
            cluster.start();
            DefaultClients.LIBRARIES.forEach(topic -> cluster.topics().create(topic, 3, "min.insync.replicas=2"));
            try (DefaultClients clients = new DefaultClients(cluster.bootstrap(), folder)) {
                clients.start();
                clients.awaitProgress();
                steps.accept(new Roll(cluster, clients));
            }
        }
    }

    private static String run(Roll roll, String command) {
        Supplier<List<ClientReport>> reports = roll.clients().measure();
        long beganNs = System.nanoTime();
        String output = roll.cluster().gregor(1, command + ROLL).output();
        System.out.println(output + "pauses: " + command + " seconds="
                + TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - beganNs) + " " + reports.get());
        return output;
    }
}
