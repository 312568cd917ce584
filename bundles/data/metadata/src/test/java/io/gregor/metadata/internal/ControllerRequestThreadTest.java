package io.gregor.metadata.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.testing.Fake;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.clients.KafkaClient;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.requests.ApiVersionsRequest;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.server.ControllerInformation;
import org.apache.kafka.server.NodeToControllerQueueItem;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ControllerRequestThreadTest {
    private Optional<Node> leader = Optional.of(new Node(1, "one", 9093));
    private boolean hasInFlightRequests;
    private final ControllerRequestThread thread = new ControllerRequestThread(
            Fake.of(
                    KafkaClient.class,
                    (proxy, method, arguments) ->
                            method.getName().equals("hasInFlightRequests") ? hasInFlightRequests : null),
            () -> new ControllerInformation(leader, new ListenerName("C"), SecurityProtocol.PLAINTEXT, ""),
            "test",
            1_000,
            Long.MAX_VALUE);

    @BeforeEach
    void lookUpTheLeaderAndEnqueue() {
        thread.setStarted(true);
        thread.doWork();
        thread.enqueue(
                new NodeToControllerQueueItem(Time.SYSTEM.milliseconds(), new ApiVersionsRequest.Builder(), null));
    }

    @Test
    void aRequestGoesToTheNewLeaderWithoutAskingThePreviousOne() {
        leader = Optional.of(new Node(2, "two", 9093));

        assertThat(destinations()).isEmpty();
        thread.doWork();
        assertThat(destinations()).containsExactly(2);
    }

    @Test
    void theControllerStaysDuringAnElection() {
        leader = Optional.empty();

        assertThat(destinations()).containsExactly(1);
    }

    @Test
    void theControllerStaysWhileARequestIsInFlight() {
        leader = Optional.of(new Node(2, "two", 9093));
        hasInFlightRequests = true;

        assertThat(destinations()).containsExactly(1);
    }

    private List<Integer> destinations() {
        return thread.generateRequests().stream()
                .map(request -> request.destination.id())
                .toList();
    }
}
