package io.gregor.itest.connections;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gregor.itest.GregorProcess;
import io.gregor.itest.SharedNode;
import io.gregor.testkit.RawClient;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.ApiVersionsRequest;
import org.apache.kafka.common.requests.FetchRequest;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The node closes a connection after the idle timeout, whatever its state, and keeps active connections open. */
class IdleConnectionIsClosedIT {
    private static final Duration IDLE = Duration.ofSeconds(5);

    private static GregorProcess node;

    @BeforeAll
    static void startNode() {
        node = SharedNode.borrow();
        assertThat(node.shell("config:set connections.max.idle.ms=" + IDLE.toMillis())
                        .status())
                .isZero();
    }

    @AfterAll
    static void restoreIdleTime() {
        node.shell("config:unset connections.max.idle.ms");
    }

    @Test
    void closesThoseThatNeverSentAByteThatStoppedInAFrameAndThatAreDone() throws IOException {
        long startNs = System.nanoTime();
        try (RawClient silent = RawClient.connect(node.port());
                RawClient halfway = RawClient.connect(node.port());
                RawClient done = RawClient.connect(node.port())) {
            halfway.sendBytes((byte) 0, (byte) 0, (byte) 0, (byte) 100, (byte) 1);
            call(done, 1);

            assertThat(silent.isClosedByPeer()).isTrue();
            assertThat(Duration.ofNanos(System.nanoTime() - startNs)).isGreaterThanOrEqualTo(IDLE);
            assertThat(halfway.isClosedByPeer()).isTrue();
            assertThat(done.isClosedByPeer()).isTrue();
        }
    }

    @Test
    void leavesAConnectionAloneThatAsksNowAndThen() throws IOException {
        try (RawClient busy = RawClient.connect(node.port())) {
            long endNs = System.nanoTime() + IDLE.plusSeconds(1).toNanos();
            int[] calls = {0};
            await().until(() -> {
                call(busy, calls[0]++);
                return System.nanoTime() > endNs;
            });
            call(busy, calls[0]);
        }
    }

    @Test
    void respondsToAFetchThatWaitsLongerThanTheIdleTimeout() throws Exception {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", node.bootstrap()))) {
            admin.createTopics(List.of(new NewTopic("quiet", 1, (short) 1)))
                    .all()
                    .get();
        }
        FetchRequestData fetch = new FetchRequestData().setMinBytes(1).setMaxWaitMs((int)
                IDLE.plusSeconds(1).toMillis());
        fetch.topics()
                .add(new FetchRequestData.FetchTopic()
                        .setTopic("quiet")
                        .setPartitions(List.of(new FetchRequestData.FetchPartition().setPartitionMaxBytes(1_000))));
        long startNs = System.nanoTime();
        try (RawClient waiting = RawClient.connect(node.port())) {
            AbstractResponse response = waiting.call(new FetchRequest(fetch, (short) 12), 1);

            assertThat(response.errorCounts()).containsOnlyKeys(Errors.NONE);
            assertThat(Duration.ofNanos(System.nanoTime() - startNs)).isGreaterThan(IDLE);
        }
    }

    private static void call(RawClient client, int correlationId) throws IOException {
        client.call(new ApiVersionsRequest.Builder().build((short) 3), correlationId);
    }
}
