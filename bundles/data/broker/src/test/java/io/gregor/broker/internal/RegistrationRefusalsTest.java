package io.gregor.broker.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.testing.Fake;
import io.gregor.testing.FakeNodeConfig;
import io.gregor.testing.ManualTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.ClientResponse;
import org.apache.kafka.common.message.BrokerHeartbeatRequestData;
import org.apache.kafka.common.message.BrokerRegistrationRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.BrokerHeartbeatRequest;
import org.apache.kafka.common.requests.BrokerRegistrationRequest;
import org.apache.kafka.image.ClusterImage;
import org.apache.kafka.server.common.ControllerRequestCompletionHandler;
import org.apache.kafka.server.common.NodeToControllerChannelManager;
import org.junit.jupiter.api.Test;

/** This is broker 1 on the host "own". */
class RegistrationRefusalsTest {
    private static final long TWO_SESSIONS_MS = 18_000;

    private final ManualTime time = new ManualTime();
    private final List<String> lines = new ArrayList<>();
    private final List<String> passedOn = new ArrayList<>();
    private ClusterImage cluster = Brokers.cluster(Brokers.at(1, "other", 9092));
    private final RegistrationRefusals refusals = new RegistrationRefusals(
            FakeNodeConfig.of(Map.of("controller.quorum.voters", "9@c:9093")), () -> cluster, lines::add, time);

    @Test
    void anotherBrokerWithThisIdIsNamedOnceAndInTheRefusal() {
        for (int i = 0; i < 3; i++) {
            register(Errors.DUPLICATE_BROKER_REGISTRATION);
            time.advanceMs(TWO_SESSIONS_MS);
        }

        assertThat(lines).singleElement().asString().contains("node.id=1", "PLAINTEXT://other:9092", "is lost");
        assertThat(refusals.timedOut(Optional::empty)).endsWith(lines.get(0));
        assertThat(passedOn).containsOnly("onComplete");
    }

    @Test
    void aKilledBrokerWithNewDisksMayWaitForItsSession() {
        register(Errors.DUPLICATE_BROKER_REGISTRATION);
        time.advanceMs(TWO_SESSIONS_MS - 1);
        register(Errors.DUPLICATE_BROKER_REGISTRATION);

        assertThat(lines).isEmpty();
    }

    @Test
    void aKilledBrokerWithItsDisksMayWaitForAnySession() {
        cluster = Brokers.cluster(Brokers.at(1, "own", 9092));

        register(Errors.DUPLICATE_BROKER_REGISTRATION);
        time.advanceMs(10 * TWO_SESSIONS_MS);
        register(Errors.DUPLICATE_BROKER_REGISTRATION);

        assertThat(lines).isEmpty();
        assertThat(refusals.timedOut(Optional::empty)).contains("node.id=1 is in use", "broker.session.timeout.ms");
    }

    @Test
    void aBrokerWhoseIdWasTakenSaysSoOnceAndRetriesQuietly() {
        staleHeartbeat(Brokers.EPOCH - 1);
        staleHeartbeat(Brokers.EPOCH - 1);

        assertThat(lines).singleElement().asString().contains("node.id=1 was taken over", "other:9092");
        assertThat(passedOn).containsExactly("onTimeout", "onTimeout");
    }

    @Test
    void aBrokerThatWasUnregisteredAccusesNoOther() {
        cluster = ClusterImage.EMPTY;

        staleHeartbeat(Brokers.EPOCH);

        assertThat(lines).isEmpty();
        assertThat(passedOn).containsExactly("onComplete");
    }

    @Test
    void aBrokerWhoseMetadataProvesItsUnregistrationSaysSoOnce() {
        cluster = ClusterImage.EMPTY;
        var heartbeat = new BrokerHeartbeatRequest.Builder(new BrokerHeartbeatRequestData()
                .setBrokerEpoch(Brokers.EPOCH)
                .setCurrentMetadataOffset(Brokers.EPOCH + 1));

        send(heartbeat, Errors.STALE_BROKER_EPOCH);
        send(heartbeat, Errors.STALE_BROKER_EPOCH);

        assertThat(lines).singleElement().asString().contains("node.id=1 was unregistered", "restart it");
        assertThat(passedOn).containsExactly("onTimeout", "onTimeout");
    }

    @Test
    void theTimeoutNamesWhatIsKnown() {
        assertThat(refusals.timedOut(Optional::empty)).endsWith("controller.quorum.voters=9@c:9093");
        assertThat(refusals.timedOut(() -> Optional.of("the obstacle"))).endsWith("=60000: the obstacle");

        register(Errors.INVALID_REGISTRATION);

        assertThat(refusals.timedOut(() -> Optional.of("the obstacle"))).contains("errorCode=INVALID_REGISTRATION");
    }

    private void register(Errors error) {
        send(
                new BrokerRegistrationRequest.Builder(
                        new BrokerRegistrationRequestData().setLogDirs(List.of(Brokers.directoryOn("own")))),
                error);
    }

    private void staleHeartbeat(long epoch) {
        send(
                new BrokerHeartbeatRequest.Builder(new BrokerHeartbeatRequestData().setBrokerEpoch(epoch)),
                Errors.STALE_BROKER_EPOCH);
    }

    private void send(AbstractRequest.Builder<?> request, Errors error) {
        AbstractResponse body = request.build().getErrorResponse(error.exception());
        refusals.watch(Fake.of(NodeToControllerChannelManager.class, (proxy, method, arguments) -> {
                    ((ControllerRequestCompletionHandler) arguments[1])
                            .onComplete(new ClientResponse(null, null, "9", 1, 2, false, null, null, body));
                    return null;
                }))
                .sendRequest(
                        request,
                        Fake.of(
                                ControllerRequestCompletionHandler.class,
                                (proxy, method, arguments) -> passedOn.add(method.getName())));
    }
}
