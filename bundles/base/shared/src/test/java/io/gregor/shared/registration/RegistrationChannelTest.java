package io.gregor.shared.registration;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.engine.network.RegistrationChannel;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.Endpoint;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.BrokerHeartbeatRequestData;
import org.apache.kafka.common.message.BrokerRegistrationRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.BrokerHeartbeatRequest;
import org.apache.kafka.common.requests.BrokerRegistrationRequest;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.metadata.ListenerInfo;
import org.junit.jupiter.api.Test;

class RegistrationChannelTest {
    private static final ListenerInfo OLD = listeners(9092);
    private static final ListenerInfo NEW = listeners(9093);

    private final FakeControllerChannel controller = new FakeControllerChannel();
    private final RegistrationChannel channel = new RegistrationChannel(controller, FakeControllerChannel.REWRITER);

    @Test
    void putsTheCurrentListenersIntoAResentRegistration() {
        channel.listeners(OLD);
        channel.sendRequest(lifecycleRegistration(), FakeControllerChannel.ignored());
        channel.listeners(NEW);
        assertThat(channel.isOutdated()).isTrue();

        channel.sendRequest(lifecycleRegistration(), FakeControllerChannel.ignored());

        assertThat(controller.registration(0).listeners()).isEqualTo(OLD.toBrokerRegistrationRequest());
        assertThat(controller.registration(1).listeners()).isEqualTo(NEW.toBrokerRegistrationRequest());
        assertThat(channel.isOutdated()).isFalse();
    }

    @Test
    void amendsWithEverythingElseAsItWasRegistered() {
        channel.listeners(OLD);
        channel.sendRequest(lifecycleRegistration(), FakeControllerChannel.ignored());
        channel.listeners(NEW);

        CompletableFuture<Void> response = channel.amend();

        assertThat(controller.registration(1))
                .isEqualTo(controller.registration(0).duplicate().setListeners(NEW.toBrokerRegistrationRequest()));
        assertThat(response).isNotDone();
        controller.respond(Errors.NONE);
        controller.respond(Errors.NONE);
        assertThat(response).isCompletedWithValue(null);
    }

    @Test
    void theNextChannelGetsOnlyTheRequestsWithoutAResponse() throws InterruptedException {
        channel.listeners(OLD);
        channel.sendRequest(lifecycleRegistration(), FakeControllerChannel.ignored());
        controller.respond(Errors.NONE);
        CompletableFuture<Void> amended = channel.amend();
        FakeControllerChannel next = new FakeControllerChannel();

        channel.replace(() -> next, FakeControllerChannel.REWRITER);
        next.respond(Errors.NONE);

        assertThat(next.sent).hasSize(1);
        assertThat(amended).isCompletedWithValue(null);
    }

    @Test
    void doesNotAmendWhatWasNeverRegistered() {
        CompletableFuture<Void> response = channel.amend();

        assertThat(response).isCompletedExceptionally();
        assertThat(controller.sent).isEmpty();
    }

    @Test
    void retriesATimedOutAmendmentWithTheCurrentListeners() {
        channel.sendRequest(lifecycleRegistration(), FakeControllerChannel.ignored());
        controller.respond(Errors.NONE);
        channel.listeners(NEW);
        CompletableFuture<Void> response = channel.amend();
        channel.listeners(OLD);

        controller.timeOut();

        assertThat(response).isNotDone();
        assertThat(controller.registration(2).listeners()).isEqualTo(OLD.toBrokerRegistrationRequest());
    }

    @Test
    void doesNotRetryAnAbandonedAmendment() {
        channel.sendRequest(lifecycleRegistration(), FakeControllerChannel.ignored());
        controller.respond(Errors.NONE);
        CompletableFuture<Void> response = channel.amend();
        response.cancel(false);

        controller.timeOut();

        assertThat(controller.sent).hasSize(2);
    }

    @Test
    void leavesHeartbeatsAsTheyAre() {
        BrokerHeartbeatRequestData heartbeat = new BrokerHeartbeatRequestData().setBrokerId(1);

        channel.sendRequest(new BrokerHeartbeatRequest.Builder(heartbeat), FakeControllerChannel.ignored());

        assertThat(controller.sent.get(0).data()).isSameAs(heartbeat);
        assertThat(channel.isOutdated()).isFalse();
    }

    private static BrokerRegistrationRequest.Builder lifecycleRegistration() {
        return new BrokerRegistrationRequest.Builder(new BrokerRegistrationRequestData()
                .setBrokerId(1)
                .setClusterId("cluster")
                .setIncarnationId(new Uuid(1, 2))
                .setRack("rack")
                .setLogDirs(List.of(new Uuid(3, 4)))
                .setPreviousBrokerEpoch(7));
    }

    private static ListenerInfo listeners(int port) {
        return ListenerInfo.create(List.of(new Endpoint("PLAINTEXT", SecurityProtocol.PLAINTEXT, "host", port)));
    }
}
