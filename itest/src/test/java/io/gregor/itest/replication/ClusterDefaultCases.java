package io.gregor.itest.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.itest.GregorProcess.Finished;
import io.gregor.itest.SharedCluster;
import io.gregor.itest.cluster.Cluster;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The thread pools of all brokers are resized with one command, and a broker's own value is named. */
public class ClusterDefaultCases {
    private static final String OWN = "broker=2 keeps its own value, until you run config:unset %s there";

    private final Cluster cluster = SharedCluster.borrow();

    @AfterEach
    void unsetAll() {
        for (String key : List.of("num.network.threads", "num.io.threads")) {
            cluster.shell(1, "config:unset " + key + " --cluster --stepwise");
            cluster.shell(2, "config:unset " + key + " --stepwise");
        }
    }

    @Test
    void allBrokersAreResizedButOneThatHasItsOwnCount() {
        int was = count(1, "num.io.threads");
        run(2, "config:set num.io.threads=" + was);
        String resize = "handlers:threads " + 2 * was + " --cluster";
        String warning = OWN.formatted("num.io.threads");

        assertThat(run(1, resize + " --dry-run")).containsOnlyOnce(warning);
        assertThat(count(3, "num.io.threads")).isEqualTo(was);

        assertThat(run(1, resize)).contains("set for all nodes").containsOnlyOnce(warning);
        assertThat(List.of(1, 2, 3)).map(id -> count(id, "num.io.threads")).containsExactly(2 * was, was, 2 * was);

        assertThat(run(1, resize)).contains("unchanged", warning);
        assertThat(run(3, "config:set num.io.threads=" + was + " --cluster --dry-run"))
                .contains(warning);
        assertThat(run(3, "config:unset num.io.threads --cluster --dry-run")).contains(warning);
        assertThat(run(1, "change:undo --local")).contains(warning);
        assertThat(count(1, "num.io.threads")).isEqualTo(was);
    }

    @Test
    void eachBrokerJudgesTheStepFromItsOwnCount() {
        int was = count(1, "num.network.threads");
        run(2, "config:set num.network.threads=" + was);
        String leap = "processors:set " + (2 * was + 1) + " --cluster";

        Finished refused = cluster.shell(2, leap);

        assertThat(refused.status()).isNotZero();
        assertThat(refused.output()).contains("broker=1", "double the current value " + was);
        assertThat(run(2, leap + " --stepwise")).contains("applied in steps", OWN.formatted("num.network.threads"));
        assertThat(count(3, "num.network.threads")).isEqualTo(2 * was + 1);
        assertThat(run(2, "change:undo --local")).containsOnlyOnce(OWN.formatted("num.network.threads"));
    }

    @Test
    void oneListenerIsResizedOnAllBrokers() {
        String key = "listener.name.replication.num.network.threads";
        int wanted = count(1, "num.network.threads") + 1;

        assertThat(run(1, "processors:set " + wanted + " REPLICATION --cluster"))
                .doesNotContain("warning");

        assertThat(count(3, key)).isEqualTo(wanted);
        assertThat(run(1, "change:undo --local")).doesNotContain("warning");
    }

    private int count(int broker, String key) {
        return Integer.parseInt(run(broker, "config:show " + key).replaceFirst("(?s).*?\nvalue +(\\d+).*", "$1"));
    }

    private String run(int broker, String command) {
        Finished result = cluster.shell(broker, command);
        assertThat(result.status()).as("%s: %s", command, result.output()).isZero();
        return result.output();
    }
}
