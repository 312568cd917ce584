package io.gregor.cluster.internal.stop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gregor.internal.node.Role;
import io.gregor.testing.Fake;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.clients.ClientResponse;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.DescribeQuorumResponse;
import org.apache.kafka.server.common.ControllerRequestCompletionHandler;
import org.apache.kafka.server.common.NodeToControllerChannelManager;
import org.junit.jupiter.api.Test;

class ControllerCallsTest {
    private final List<String> events = new ArrayList<>();
    private final List<Runnable> expiries = new ArrayList<>();
    private final ControllerCalls calls = new ControllerCalls((role, name, limitMs) -> channel(), expiries::add);
    private Errors error = Errors.NONE;

    @Test
    void pollsShareAChannelUntilItExpires() {
        calls.quorum(Role.BROKER);
        calls.quorum(Role.BROKER);
        expiries.forEach(Runnable::run);
        calls.quorum(Role.BROKER);

        assertThat(events).containsExactly("start", "sendRequest", "sendRequest", "shutdown", "start", "sendRequest");
    }

    @Test
    void leavesAControllerThatNoLongerLeads() {
        error = Errors.NOT_LEADER_OR_FOLLOWER;

        assertThatThrownBy(() -> calls.quorum(Role.BROKER)).hasMessageContaining("NOT_LEADER_OR_FOLLOWER");

        assertThat(events).containsExactly("start", "sendRequest", "shutdown");
    }

    private NodeToControllerChannelManager channel() {
        return Fake.of(NodeToControllerChannelManager.class, (proxy, method, with) -> {
            events.add(method.getName());
            if (method.getName().equals("sendRequest")) {
                var body = new DescribeQuorumResponse(
                        DescribeQuorumResponse.singletonErrorResponse(Topic.CLUSTER_METADATA_TOPIC_PARTITION, error));
                ((ControllerRequestCompletionHandler) with[1])
                        .onComplete(new ClientResponse(null, null, "1", 0, 0, false, null, null, body));
            }
            return null;
        });
    }
}
