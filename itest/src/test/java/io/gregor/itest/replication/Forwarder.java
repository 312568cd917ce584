package io.gregor.itest.replication;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.utils.Utils;

/**
 * Forwards a plaintext listener on the loopback interface. Once it is closed, its connections end and its port refuses. Shared:
 * any thread.
 */
final class Forwarder implements AutoCloseable {
    private final Map<Socket, String> clientIds = new ConcurrentHashMap<>();
    private final ServerSocket server;
    private final int to;
    private volatile Predicate<String> isCutOff = clientId -> false;

    private interface Work {
        void run() throws IOException;
    }

    Forwarder(int from, int to) {
        this.to = to;
        try {
            server = new ServerSocket(from, 50, InetAddress.getLoopbackAddress());
        } catch (IOException fault) {
            throw new UncheckedIOException(fault);
        }
        inBackground(() -> {
            while (true) {
                Socket client = server.accept();
                inBackground(() -> forward(client));
            }
        });
    }

    /** Returns a new forwarder on the port of this one, which must be closed. */
    Forwarder reopened() {
        return new Forwarder(server.getLocalPort(), to);
    }

    /** Ends the connections with these client ids, also future ones. The next call replaces the choice. */
    void cutOff(Predicate<String> clients) {
        isCutOff = clients;
        clientIds.forEach((socket, clientId) -> {
            if (clients.test(clientId)) {
                Utils.closeQuietly(socket, "connection");
            }
        });
    }

    private void forward(Socket client) throws IOException {
        try (client) {
            DataInputStream requests = new DataInputStream(client.getInputStream());
            byte[] first = requests.readNBytes(requests.readInt());
            String clientId = RequestHeader.parse(ByteBuffer.wrap(first)).clientId();
            clientIds.put(client, clientId);
            if (isCutOff.test(clientId)) {
                return;
            }
            try (Socket target = new Socket(InetAddress.getLoopbackAddress(), to)) {
                inBackground(() -> {
                    try (client) {
                        target.getInputStream().transferTo(client.getOutputStream());
                    }
                });
                DataOutputStream forwarded = new DataOutputStream(target.getOutputStream());
                forwarded.writeInt(first.length);
                forwarded.write(first);
                requests.transferTo(forwarded);
            }
        } finally {
            clientIds.remove(client);
        }
    }

    private static void inBackground(Work work) {
        Thread thread = new Thread(
                () -> {
                    try {
                        work.run();
                    } catch (IOException closed) {
                        // That is how each connection ends.
                    }
                },
                "forwarder");
        thread.setDaemon(true);
        thread.start();
    }

    @Override
    public void close() {
        Utils.closeQuietly(server, "port");
        cutOff(clientId -> true);
    }
}
