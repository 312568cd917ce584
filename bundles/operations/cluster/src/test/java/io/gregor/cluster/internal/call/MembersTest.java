package io.gregor.cluster.internal.call;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gregor.internal.cluster.ClusterNode;
import io.gregor.internal.node.NodeConfig;
import io.gregor.internal.node.Role;
import io.gregor.shared.metadata.GregorNodes;
import io.gregor.testing.Fake;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.common.Endpoint;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.image.ClusterImage;
import org.apache.kafka.metadata.BrokerRegistration;
import org.apache.kafka.metadata.ControllerRegistration;
import org.apache.kafka.metadata.VersionRange;
import org.junit.jupiter.api.Test;

class MembersTest {
    private static final Map<String, VersionRange> GREGOR = GregorNodes.marked(Map.of());

    private final ClusterImage cluster = new ClusterImage(
            Map.of(
                    2,
                    broker(2, GREGOR, false),
                    3,
                    broker(3, Map.of(), false),
                    4,
                    broker(4, GREGOR, false),
                    5,
                    broker(5, GREGOR, true)),
            Map.of(
                    4,
                    controller(4, GREGOR),
                    5,
                    controller(5, GREGOR),
                    6,
                    controller(6, GREGOR),
                    7,
                    controller(7, Map.of())));

    @Test
    void listsEachNodeOnceAndThisOneAsFencedBeforeItIsRegistered() {
        assertThat(seenBy(Role.BROKER).nodes())
                .hasSize(7)
                .containsSubsequence(
                        new ClusterNode(1, Set.of(Role.BROKER), true, true, true),
                        new ClusterNode(3, Set.of(Role.BROKER), false, false, false),
                        new ClusterNode(5, Set.of(Role.values()), false, true, true));
        assertThat(GregorNodes.otherBrokers(cluster)).containsExactly(3);
    }

    @Test
    void aBrokerPrefersTheListenerOfAnUnfencedBroker() {
        assertThat(Stream.of(2, 4, 5, 6)
                        .map(id -> seenBy(Role.BROKER).route(id).endpoint().port()))
                .containsExactly(2, 4, 105, 106);
    }

    @Test
    void aControllerReachesOnlyControllers() {
        assertThat(seenBy(Role.CONTROLLER).route(4).endpoint().port()).isEqualTo(104);
        assertThatThrownBy(() -> seenBy(Role.CONTROLLER).route(2)).hasMessageContaining("run the command on a broker");
    }

    @Test
    void thereIsNoRouteToKafkaOrToAnUnknownNode() {
        assertThatThrownBy(() -> seenBy(Role.BROKER).route(3)).hasMessageContaining("runs Kafka");
        assertThatThrownBy(() -> seenBy(Role.BROKER).route(7)).hasMessageContaining("runs Kafka");
        assertThatThrownBy(() -> seenBy(Role.BROKER).route(8)).hasMessageContaining("not registered");
    }

    private Members seenBy(Role role) {
        return new Members(
                cluster,
                Fake.of(
                        NodeConfig.class,
                        Map.of(
                                "nodeId",
                                1,
                                "roles",
                                Set.of(role),
                                "interBrokerListener",
                                new ListenerName("B"),
                                "controllerListeners",
                                List.of(new ListenerName("C")))));
    }

    private static BrokerRegistration broker(int id, Map<String, VersionRange> features, boolean isFenced) {
        return new BrokerRegistration.Builder()
                .setId(id)
                .setIncarnationId(Uuid.ONE_UUID)
                .setListeners(listener("B", id))
                .setSupportedFeatures(features)
                .setFenced(isFenced)
                .build();
    }

    private static ControllerRegistration controller(int id, Map<String, VersionRange> features) {
        return new ControllerRegistration.Builder()
                .setId(id)
                .setIncarnationId(Uuid.ONE_UUID)
                .setListeners(listener("C", 100 + id))
                .setSupportedFeatures(features)
                .build();
    }

    private static Map<String, Endpoint> listener(String name, int port) {
        return Map.of(name, new Endpoint(name, SecurityProtocol.PLAINTEXT, "127.0.0.1", port));
    }
}
