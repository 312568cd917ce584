package io.gregor.itest.longrun;

import io.gregor.itest.LongRun;
import io.gregor.itest.cluster.Cluster;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Owned by the test thread. Restarts three nodes, each both broker and controller, one after the other under
 * {@link DefaultClients}. Runs only with a number of passes, such as {@code -Dgregor.it.roll.passes=3}.
 */
@LongRun(property = RollingRestartIT.PASSES, inGroup = "1")
class RollingRestartIT {
    static final String PASSES = "gregor.it.roll.passes";

    private final RunOptions options = RunOptions.read(PASSES, Cluster.BROKERS);
    private final Random random = new Random(options.seed());

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    @Test
    void noErrorReachesAnApplication() throws Exception {
        DefaultClients.assertInstalled();
        System.out.println("rolling restart: " + options + " directory=" + directory);
        try (Cluster cluster = new Cluster(directory, Cluster.BROKERS, options::node)) {
            cluster.start();
            DefaultClients.LIBRARIES.forEach(topic -> cluster.topics().create(topic, 3, "min.insync.replicas=2"));
            try (DefaultClients clients = new DefaultClients(cluster.bootstrap(), directory)) {
                clients.start();
                clients.awaitProgress();
                Roll roll = new Roll(cluster, clients);
                IntStream.rangeClosed(1, options.repetitions()).forEach(pass -> pass(roll, pass));
                roll.assertUnharmed();
                System.out.println("PASSED: " + options + " lost=0 " + clients.tallies());
            }
        } catch (RuntimeException | AssertionError failure) {
            System.out.println("FAILED: " + options + " directory=" + directory + " " + failure);
            throw failure;
        }
    }

    private void pass(Roll roll, int pass) {
        List<Integer> order = new ArrayList<>(Cluster.BROKERS);
        Collections.shuffle(order, random);
        order.forEach(node -> roll.restart("pass " + pass + "/" + options.repetitions(), node));
    }
}
