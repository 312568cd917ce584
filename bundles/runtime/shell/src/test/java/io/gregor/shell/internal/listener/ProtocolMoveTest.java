package io.gregor.shell.internal.listener;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gregor.internal.cluster.ClusterNode;
import io.gregor.internal.cluster.PeerException;
import io.gregor.internal.cluster.Peers;
import io.gregor.internal.dispatch.AuthorizerKeys;
import io.gregor.internal.dispatch.Enforcement;
import io.gregor.internal.node.NodeConfig;
import io.gregor.internal.node.Role;
import io.gregor.shared.payload.JsonPayload;
import io.gregor.shared.secrets.PluginKeys;
import io.gregor.shell.internal.command.Invocation;
import io.gregor.shell.internal.config.CurrentSettings;
import io.gregor.shell.internal.listener.ControllerListenerCall.Report;
import io.gregor.shell.internal.listener.ControllerListenerCall.Step;
import io.gregor.shell.internal.output.Details;
import io.gregor.testing.FakeNodeConfig;
import io.gregor.testing.ManualTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

class ProtocolMoveTest implements Peers {
    private static final String KEY = "cluster.listener.controller.protocol";
    private static final String STANDARD = "org.apache.kafka.metadata.authorizer.StandardAuthorizer";

    private final Map<String, String> stored = new HashMap<>();
    private final List<String> writes = new ArrayList<>();
    private List<String> superUsers = List.of("User:CN=node");
    private Predicate<Step> failsOnNode2 = _ -> false;

    @Override
    public List<ClusterNode> nodes() {
        return List.of(
                new ClusterNode(1, Set.of(Role.BROKER), true, true, false),
                new ClusterNode(2, Set.of(Role.CONTROLLER), false, true, false));
    }

    @Override
    public CompletableFuture<byte[]> call(int nodeId, String operation, byte[] payload, Duration timeout) {
        Step step = JsonPayload.read(payload, ControllerListenerCall.class).step();
        if (nodeId == 2 && failsOnNode2.test(step)) {
            return CompletableFuture.failedFuture(new PeerException(PeerException.Kind.FAILED, 2, "it has failed"));
        }
        Enforcement rules =
                new Enforcement(Enforcement.Mode.ENFORCING, new AuthorizerKeys(STANDARD, superUsers, false));
        return CompletableFuture.completedFuture(JsonPayload.write(
                new Report(List.of(), List.of(), Map.of(2, "User:CN=node"), List.of(), rules, List.of("a=b"))));
    }

    @Override
    public CompletableFuture<byte[]> callWithSecret(int nodeId, String operation, byte[] payload, Duration timeout) {
        throw new AssertionError("the move needs no secret");
    }

    private Details move() {
        return move(Map.of("protocol", "ssl", "ssl.client.auth", "required"));
    }

    private Details move(Map<String, String> typed) {
        NodeConfig file = FakeNodeConfig.of(Map.of("listeners", "PLAINTEXT://h:9092"));
        ControllerListenerEdit edit = new ControllerListenerEdit(
                new CurrentSettings(file, file, Map.of(), Map.copyOf(stored), PluginKeys.of(List.of())),
                "controller",
                typed);
        return new ProtocolMove(
                        edit,
                        new ListenerNodes(this, List.of(), Set.of(), Invocation.nowhere()),
                        values -> {
                            values.forEach((key, value) -> stored.compute(key, (_, _) -> value));
                            writes.add(stored.getOrDefault(KEY, "none"));
                        },
                        _ -> {},
                        new ManualTime())
                .run(false);
    }

    @Test
    void aMoveStoresThreeStepsAndPrintsTheLinesForTheFiles() {
        assertThat(move().text()).contains("accept only SSL", "nodes=[1, 2]", "  a=b");
        assertThat(writes).containsExactly("PLAINTEXT,SSL", "SSL,PLAINTEXT", "SSL");
    }

    @Test
    void scramIsRefusedBeforeAnythingIsStored() {
        assertThatThrownBy(() -> move(Map.of("protocol", "SASL_SSL", "sasl.enabled.mechanisms", "SCRAM-SHA-512")))
                .hasMessageContaining("cannot work between controllers");
        assertThat(writes).isEmpty();
    }

    @Test
    void aPrincipalThatIsNoSuperUserTakesTheSettingsBack() {
        superUsers = List.of("User:ANONYMOUS");

        assertThatThrownBy(this::move).hasMessageContainingAll("only PLAINTEXT again", "principal=User:CN=node");
        assertThat(writes).containsExactly("PLAINTEXT,SSL", "none");
        assertThat(stored).isEmpty();
    }

    @Test
    void aRefusalOfTheLastStepGoesBackThroughEachStep() {
        failsOnNode2 = step -> step == Step.REHEARSE && writes.size() == 2;

        assertThatThrownBy(this::move).hasMessageContaining("only PLAINTEXT again");
        assertThat(writes).containsExactly("PLAINTEXT,SSL", "SSL,PLAINTEXT", "PLAINTEXT,SSL", "none");
    }

    @Test
    void thePortKeepsBothProtocolsWhileANodeMayCallWithEither() {
        failsOnNode2 = _ -> writes.size() >= 2;

        assertThatThrownBy(this::move).hasMessageContainingAll("stopped halfway", "node=2");
        assertThat(writes).containsExactly("PLAINTEXT,SSL", "SSL,PLAINTEXT", "PLAINTEXT,SSL");

        failsOnNode2 = _ -> false;
        writes.clear();
        move();
        assertThat(writes).containsExactly("SSL,PLAINTEXT", "SSL");
    }
}
