package io.gregor.shell.internal.listener;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class PlannedAddressesTest {
    @Test
    void refusesTwoBrokersWithOneAdvertisedAddress() {
        ListenerCall.Planned same = new ListenerCall.Planned(Map.of("EXT", "lb:9094"), null, null);

        assertThatThrownBy(new PlannedAddresses(new TreeMap<>(Map.of(1, same, 2, same)))::check)
                .hasMessageContaining("broker=1,2 would both advertise listener=EXT as lb:9094");
    }

    @Test
    void aNewInterBrokerAddressMustAcceptAConnection() throws IOException {
        try (ServerSocket open = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                Socket closed = new Socket()) {
            closed.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));

            assertThatCode(movedTo(open.getLocalPort())::check).doesNotThrowAnyException();
            assertThatThrownBy(movedTo(closed.getLocalPort())::check)
                    .hasMessageContainingAll("broker=2", "cannot reach");
        }
    }

    private static PlannedAddresses movedTo(int port) {
        return new PlannedAddresses(
                new TreeMap<>(Map.of(2, new ListenerCall.Planned(Map.of(), "127.0.0.1:" + port, null))));
    }

    @Test
    void brokersThatRelayNeedNamesOfTheirOwnWhateverTheirPorts() {
        PlannedAddresses plans = new PlannedAddresses(new TreeMap<>(Map.of(
                1, new ListenerCall.Planned(Map.of("EXT", "kafka.example.com:9101"), null, List.of("EXT")),
                2, new ListenerCall.Planned(Map.of("EXT", "KAFKA.example.com:9102"), null, List.of("EXT")))));

        assertThatThrownBy(plans::check).hasMessageContaining("broker=1,2 advertise listener=EXT with the same name");
    }
}
