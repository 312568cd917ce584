package io.gregor.itest.longrun;

import static io.gregor.itest.cluster.Waits.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.itest.LongRun;
import io.gregor.itest.cluster.Cluster;
import io.gregor.itest.cluster.GregorNode;
import io.gregor.itest.cluster.NodeSpec;
import io.gregor.itest.plugins.RolloutJars;
import io.gregor.itest.security.TestCertificates;
import io.gregor.itest.security.TestKey;
import io.gregor.itest.security.TestStores;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Rollouts reach new brokers, unless the cluster secret or a signature forbids it. */
@LongRun(property = "gregor.it.joining")
class JoiningBrokersIT {
    private static final int NEW = 4;
    private static final int WANTS_SIGNATURES = 5;
    private static final int OTHER_SECRET = 6;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    private Cluster cluster;

    @Test
    void theUndoReachesTheBrokersThatMayHaveIt() throws IOException {
        try (Cluster started = new Cluster(directory, Cluster.BROKERS, JoiningBrokersIT::node)) {
            cluster = started;
            cluster.start();
            rollOut(RolloutJars.slow(directory).toString());
            cluster.stop(3);
            rollOut(RolloutJars.good(directory) + " --skip 3");

            cluster.add(NEW, WANTS_SIGNATURES, OTHER_SECRET);
            cluster.restart(3);

            List.of(1, 2, 3, NEW).forEach(id -> awaitOutput(id, "plugin:list", "1.0.0 +live"));
            assertThat(cluster.logText(NEW)).doesNotContain(RolloutJars.NAME + " 1.2.0");
            awaitOutput(1, "rollout:show", "refused to catch up .*not signed");
            soon().until(() -> cluster.logText(1).contains("node 6: gregor.cluster.secret differs"));
            for (int id : List.of(WANTS_SIGNATURES, OTHER_SECRET)) {
                assertThat(cluster.shell(id, "plugin:list").output()).doesNotContain(RolloutJars.NAME);
            }
        }
    }

    private void rollOut(String arguments) {
        String command = "plugin:rollout " + arguments + " --allow-idle --for 1s --max-errors 100% --max-latency 1000x";
        assertThat(cluster.shell(1, command).output()).contains("rolled out");
    }

    private void awaitOutput(int id, String command, String pattern) {
        soon().untilAsserted(
                        () -> assertThat(cluster.shell(id, command).output()).containsPattern(pattern));
    }

    private static GregorNode node(NodeSpec spec) {
        List<String> settings = new ArrayList<>();
        settings.add("gregor.cluster.secret=the-secret-of-" + (spec.id() == OTHER_SECRET ? "another" : "this-test"));
        if (spec.id() == WANTS_SIGNATURES) {
            settings.add("gregor.plugin.truststore.location="
                    + TestStores.trustPkcs12(spec.home().resolveSibling("signers.p12"), TestCertificates.authority()));
            settings.add("gregor.plugin.truststore.password=" + TestKey.PASSWORD);
        }
        return new GregorNode(spec.with(settings));
    }
}
