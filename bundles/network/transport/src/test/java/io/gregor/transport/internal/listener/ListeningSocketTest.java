package io.gregor.transport.internal.listener;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gregor.transport.internal.TransportSettings;
import java.io.IOException;
import java.net.BindException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.Endpoint;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Uses real sockets, because the kernel's rules for sharing a port are the subject. */
@EnabledOnOs(OS.LINUX)
class ListeningSocketTest {
    private static final String HOST = "127.0.0.1";
    private static final TransportSettings SETTINGS =
            new TransportSettings(1, 50, new TransportSettings.Sockets(1024, -1, 65_536, -1), -1, 0, 0);

    private final List<ListeningSocket> sockets = new ArrayList<>();

    @AfterEach
    void close() {
        sockets.forEach(ListeningSocket::close);
    }

    @Test
    void holdsAFreePortAndRefusesConnectionsUntilItListens() throws IOException {
        ListeningSocket socket = bind(HOST, 0);

        assertReserved(socket.port());
        assertListens(socket);
        assertInUse(socket.port());
    }

    @Test
    void holdsAPortWithAConnectionInTimeWait() throws IOException {
        int port;
        try (ServerSocket previous = new ServerSocket(0, 1, InetAddress.getByName(HOST));
                Socket client = new Socket(HOST, previous.getLocalPort())) {
            port = client.getPort();
            previous.accept().close();
            assertThat(client.getInputStream().read()).isNegative();
        }

        ListeningSocket socket = bind(HOST, port);

        assertReserved(port);
        assertListens(socket);
    }

    @Test
    void freesAPortOnWhichItNeverListened() {
        ListeningSocket socket = bind(HOST, 0);

        socket.close();
        socket.listen();

        assertReserved(bind(HOST, socket.port()).port());
    }

    @Test
    void movesToAllInterfacesBeforeItListens() throws IOException {
        ListeningSocket leaving = bind(HOST, 0);

        ListeningSocket next = bind("", leaving.port(), leaving);
        leaving.close();

        assertListens(next);
    }

    @Test
    void movesToAllInterfacesWhileItListens() throws IOException {
        ListeningSocket leaving = bind(HOST, 0);
        leaving.listen();

        assertListens(bind("", leaving.port(), leaving));
        assertInUse(leaving.port());
    }

    @Test
    void startsToListenInTheMiddleOfAMove() throws IOException {
        ListeningSocket leaving = bind("", 0);

        ListeningSocket next = bind(HOST, leaving.port(), leaving);

        assertListens(leaving);
        assertListens(next);
    }

    private void assertReserved(int port) {
        assertThatThrownBy(() -> new Socket(HOST, port).close()).isInstanceOf(ConnectException.class);
        assertInUse(port);
    }

    private void assertInUse(int port) {
        assertThatThrownBy(() -> bind(HOST, port)).hasMessageContaining("the address is in use");
        assertThatThrownBy(() -> new ServerSocket(port).close()).isInstanceOf(BindException.class);
    }

    private static void assertListens(ListeningSocket socket) throws IOException {
        socket.listen();
        assertThat(socket.channel().socket().getLocalPort()).isEqualTo(socket.port());
        new Socket(HOST, socket.port()).close();
    }

    private ListeningSocket bind(String host, int port, ListeningSocket... leaving) {
        Endpoint endpoint = new Endpoint("PLAINTEXT", SecurityProtocol.PLAINTEXT, host, port);
        ListeningSocket socket = ListeningSocket.bind(endpoint, SETTINGS, List.of(leaving));
        sockets.add(socket);
        return socket;
    }
}
