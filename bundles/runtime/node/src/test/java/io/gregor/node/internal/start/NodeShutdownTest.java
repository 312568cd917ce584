package io.gregor.node.internal.start;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.internal.resident.node.NodeState;
import io.gregor.shared.secrets.SecretValues;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.Test;

class NodeShutdownTest {
    private final Queue<Integer> statuses = new ConcurrentLinkedQueue<>();
    private final Queue<String> reasons = new ConcurrentLinkedQueue<>();
    private final NodeShutdown shutdown = new NodeShutdown(
            (reason, status) -> {
                reasons.add(reason);
                statuses.add(status);
            },
            NodeState.Faults.none(),
            reason -> false);

    @Test
    void theFirstReasonDecidesTheStatus() {
        shutdown.stop("asked for");
        shutdown.refuseStart("too late");
        shutdown.fatal("raft").handleFault("too late as well", new IllegalStateException("test"));

        assertThat(statuses).containsExactly(0);
    }

    @Test
    void aRefusalAsksForAStatusOfItsOwn() {
        shutdown.refuseStart("num.io.threads=abc must be a whole number");

        assertThat(statuses).containsExactly(78);
    }

    @Test
    void anObstacleThatMayPassEndsTheStartWithStatusOne() {
        shutdown.giveUpStart("no quorum");

        assertThat(statuses).containsExactly(1);
        assertThat(reasons).containsExactly("no quorum");
    }

    @Test
    void aFatalFaultEndsTheNodeWithStatusOne() {
        RuntimeException fault = shutdown.fatal("raft").handleFault("broken", new IllegalStateException("test"));

        assertThat(statuses).containsExactly(1);
        assertThat(reasons).containsExactly("broken: IllegalStateException: test; logs/server.log has the stack trace");
        assertThat(fault).hasMessageContaining("broken").hasRootCauseMessage("test");
    }

    @Test
    void brokenCompletesAtTheFirstFatalFault() {
        Queue<String> events = new ConcurrentLinkedQueue<>();
        shutdown.broken().thenRun(() -> events.add("broken"));
        shutdown.nonFatal("loader").handleFault("odd");
        shutdown.stop("asked for");
        assertThat(events).isEmpty();

        shutdown.fatal("raft").handleFault("broken");
        shutdown.fatal("raft").handleFault("broken again");

        assertThat(events).containsExactly("broken");
    }

    @Test
    void whatIsSaidOfARefusedStartHasNoSecrets() {
        shutdown.hide(SecretValues.of(Map.of("ssl.key.password", "marker-1234"), key -> false));

        shutdown.refuseStart("SSL://:9094 cannot be set up: marker-1234 opens nothing");

        assertThat(reasons).containsExactly("SSL://:9094 cannot be set up: [hidden] opens nothing");
    }

    @Test
    void aFailureThatTheLauncherHasSeenBreaksTheNode() {
        shutdown.fail("bundle=a was stopped", null);

        assertThat(reasons).containsExactly("bundle=a was stopped");
        assertThat(statuses).containsExactly(1);
        assertThat(shutdown.broken().toCompletableFuture()).isDone();
    }

    @Test
    void aNonFatalFaultIsCountedAndSurvived() {
        shutdown.nonFatal("loader").handleFault("odd");

        assertThat(shutdown.nonFatalFaultCount()).isOne();
        assertThat(statuses).isEmpty();
    }
}
