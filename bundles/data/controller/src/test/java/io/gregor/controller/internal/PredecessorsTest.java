package io.gregor.controller.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.controller.internal.Predecessors.Applicant;
import io.gregor.internal.transport.TransportView.ConnectionRow;
import io.gregor.shared.liveness.Ports;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.Endpoint;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.BrokerRegistrationRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.metadata.BrokerRegistration;
import org.apache.kafka.metadata.ListenerInfo;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A process asks for the id of broker 1. Unless a test changes it, it has that broker's disk and address. */
class PredecessorsTest {
    private static final Uuid DISK = Uuid.randomUuid();

    private final List<ConnectionRow> connections = new ArrayList<>();
    private final Map<Integer, Ports> ports = new HashMap<>();
    private Uuid disk = DISK;
    private String host = "127.0.0.1";
    private int port = 9091;
    private int controller = 100;
    private boolean isOwnBrokerStarting;

    @Test
    void theConnectionsOfTheApplicantAndOfOtherBrokersDoNotCount() {
        connect("asking", "1", ApiKeys.BROKER_REGISTRATION, 0);
        connect("log", "raft-client-1", ApiKeys.FETCH, 0);
        connect("other", "2", ApiKeys.BROKER_HEARTBEAT, 0);

        assertThat(isDead()).isTrue();
    }

    @ParameterizedTest
    @EnumSource(names = {"BROKER_HEARTBEAT", "BROKER_REGISTRATION"})
    void aBrokerWithClosedPortsLivesWhileItIsConnected(ApiKeys last) {
        connect("first", "1", last, 9_000);

        assertThat(isDead()).isFalse();
    }

    @Test
    void aConnectionFromBeforeTheSessionDoesNotCount() {
        connect("first", "1", ApiKeys.BROKER_HEARTBEAT, 9_001);

        assertThat(isDead()).isTrue();
    }

    @ParameterizedTest
    @EnumSource(names = {"SILENT", "ACCEPT"})
    void aBrokerWithoutAConnectionMayLiveUnlessItsPortsRefuse(Ports seen) {
        ports.put(1, seen);

        assertThat(isDead()).isFalse();
    }

    @Test
    void anotherDiskWaits() {
        disk = Uuid.randomUuid();

        assertThat(isDead()).isFalse();
    }

    @Test
    void forAnotherHostTheRefusalMustNotBeAFirewalls() {
        host = "127.0.0.2";
        assertThat(isDead()).isFalse();

        ports.put(2, Ports.ACCEPT);
        assertThat(isDead()).isTrue();

        controller = 2;
        assertThat(isDead()).as("no firewall is before its own broker").isFalse();
    }

    @Test
    void aStartingNodeNeedNotReachItsOwnAdvertisedAddress() {
        controller = 1;
        ports.put(1, Ports.ACCEPT);
        assertThat(isDead()).as("a copy asks the original").isFalse();

        isOwnBrokerStarting = true;
        assertThat(isDead()).isTrue();

        port = 9099;
        assertThat(isDead()).as("a copy has been elected").isFalse();
    }

    private boolean isDead() {
        BrokerRegistrationRequestData request = new BrokerRegistrationRequestData()
                .setBrokerId(1)
                .setLogDirs(List.of(disk))
                .setListeners(ListenerInfo.create(listeners(port)).toBrokerRegistrationRequest());
        InetAddress address = new InetSocketAddress(host, 0).getAddress();
        return new Predecessors(
                        controller,
                        isOwnBrokerStarting,
                        9_000,
                        List.of(broker(1), broker(2)),
                        connections,
                        broker -> ports.getOrDefault(broker.id(), Ports.REFUSE))
                .evidence(broker(1), new Applicant(request, "asking", address))
                .isPresent();
    }

    private static BrokerRegistration broker(int id) {
        return new BrokerRegistration.Builder()
                .setId(id)
                .setFenced(false)
                .setListeners(listeners(9090 + id))
                .setDirectories(List.of(DISK))
                .build();
    }

    private static List<Endpoint> listeners(int port) {
        return List.of(new Endpoint("PLAINTEXT", SecurityProtocol.PLAINTEXT, "127.0.0.1", port));
    }

    private void connect(String id, String clientId, ApiKeys last, long idleMs) {
        connections.add(
                new ConnectionRow(id, "", 0, "", "", "", 0, last.id, 0, 0, idleMs, idleMs, clientId, -1, -1, null));
    }
}
