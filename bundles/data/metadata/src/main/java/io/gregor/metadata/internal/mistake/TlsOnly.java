package io.gregor.metadata.internal.mistake;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.Optional;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.utils.Utils;

/** Finds out whether the controllers have moved to TLS without this node. Kafka's client only sees that they close the connection. Immutable. */
final class TlsOnly {
    private static final int LIMIT_MS = 250;
    private static final int TLS_ALERT = 0x15;

    /** A whole ApiVersions request of version 0 without a client id, so that a controller with plain text logs nothing. */
    private static final byte[] REQUEST = ByteBuffer.allocate(14)
            .putInt(10)
            .putShort(ApiKeys.API_VERSIONS.id)
            .putShort((short) 0)
            .putInt(0)
            .putShort((short) -1)
            .array();

    private TlsOnly() {}

    /** Asks the controllers at these addresses, and returns a line with the way out. Blocks briefly for each address. */
    static Optional<String> among(Collection<String> addresses, ListenerName listener) {
        return addresses.stream()
                .sorted()
                .filter(TlsOnly::sendsAlert)
                .findFirst()
                .map(address -> "the controller at " + address + " accepts only TLS: in this node's file, give "
                        + listener.value()
                        + " the protocol of the other nodes in listener.security.protocol.map, and add their "
                        + listener.configPrefix() + "* keys, which config:show lists on a running node; if the metadata"
                        + " directory has a controller-listener.properties, delete that outdated file");
    }

    private static boolean sendsAlert(String address) {
        try (Socket socket = new Socket(Proxy.NO_PROXY)) {
            socket.connect(new InetSocketAddress(Utils.getHost(address), Utils.getPort(address)), LIMIT_MS);
            socket.setSoTimeout(LIMIT_MS);
            socket.getOutputStream().write(REQUEST);
            return socket.getInputStream().read() == TLS_ALERT;
        } catch (IOException away) {
            return false;
        }
    }
}
