package io.gregor.benchmarks.floor;

import java.io.File;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.net.URI;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.HashSet;
import java.util.Properties;
import java.util.Set;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.apache.kafka.common.utils.Utils;

/** Listens on the clients' ports of a node's configuration. Owned by the main thread, which serves all connections. */
public final class Floor {
    private static final int FETCH_WAIT_MS = 100;
    private static final Set<FloorConnection> WAITING = new HashSet<>();

    private Floor() {}

    /** Takes the path of the configuration. */
    public static void main(String[] args) throws IOException, GeneralSecurityException {
        Properties settings = Utils.loadProps(args[0]);
        FloorRequests requests = new FloorRequests(new FloorTopics(Path.of(settings.getProperty("log.dirs"))));
        try (Selector selector = Selector.open()) {
            for (String listener : settings.getProperty("listeners").split(",", -1)) {
                URI address = URI.create(listener);
                ServerSocketChannel.open()
                        .bind(new InetSocketAddress(address.getHost(), address.getPort()), 1_000)
                        .configureBlocking(false)
                        .register(
                                selector,
                                SelectionKey.OP_ACCEPT,
                                address.getScheme().equals("SSL") ? tls(settings) : null);
            }
            while (true) {
                boolean isIdle =
                        selector.select(key -> serve(key, requests), WAITING.isEmpty() ? 0 : FETCH_WAIT_MS) == 0;
                WAITING.removeIf(connection -> responds(connection, isIdle));
            }
        }
    }

    private static void serve(SelectionKey key, FloorRequests requests) {
        try {
            if (key.channel() instanceof ServerSocketChannel listener) {
                SocketChannel socket = listener.accept().setOption(StandardSocketOptions.TCP_NODELAY, true);
                socket.configureBlocking(false)
                        .register(key.selector(), SelectionKey.OP_READ, new FloorConnection(socket, (SSLContext)
                                key.attachment()));
            } else {
                FloorConnection connection = (FloorConnection) key.attachment();
                connection.serve(requests);
                if (connection.isWaiting()) {
                    WAITING.add(connection);
                }
            }
        } catch (IOException gone) {
            Utils.closeQuietly(key.channel(), "connection");
        }
    }

    private static boolean responds(FloorConnection connection, boolean isTimeOver) {
        try {
            connection.respond(isTimeOver);
        } catch (IOException gone) {
            Utils.closeQuietly(connection, "connection");
        }
        return !connection.isWaiting();
    }

    private static SSLContext tls(Properties settings) throws IOException, GeneralSecurityException {
        char[] password = settings.getProperty("ssl.keystore.password").toCharArray();
        KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(KeyStore.getInstance(new File(settings.getProperty("ssl.keystore.location")), password), password);
        SSLContext context = SSLContext.getInstance("TLSv1.3");
        context.init(keys.getKeyManagers(), null, null);
        return context;
    }
}
