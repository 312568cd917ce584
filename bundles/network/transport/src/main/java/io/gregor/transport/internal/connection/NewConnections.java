package io.gregor.transport.internal.connection;

import io.gregor.engine.network.DelegatingSelectionKey;
import io.gregor.internal.resident.transport.Mailbox;
import io.gregor.shared.keys.GregorConfigs;
import io.gregor.transport.internal.limits.AcceptedSocket;
import io.gregor.transport.internal.metrics.ConnectionTraffic;
import io.gregor.transport.internal.metrics.NetworkCounters;
import io.gregor.transport.internal.security.ConnectionSecurity;
import io.gregor.transport.internal.security.ListenerChannels;
import io.gregor.transport.internal.security.PlainLayer;
import io.gregor.transport.internal.security.SecureChannel;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.concurrent.ArrayBlockingQueue;
import org.apache.kafka.common.network.DirectSslTransportLayer;
import org.apache.kafka.common.network.TransportLayer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Queues up to 20 accepted sockets for one processor and turns them into connections. Owned by the processor thread;
 * the acceptor calls {@link #offer} and may block there.
 */
final class NewConnections {
    /** The size of the queue, and the most sockets taken in one turn. */
    static final int CAPACITY = 20;

    private static final Logger LOGGER = LoggerFactory.getLogger(NewConnections.class);

    private final ArrayBlockingQueue<AcceptedSocket> queue = new ArrayBlockingQueue<>(CAPACITY);
    private final Processor processor;
    private final TransportContext transport;
    private final Selector selector;
    private final NetworkCounters counters;
    private volatile ListenerChannels channels;
    private volatile boolean closed;
    private int nextIndex;

    NewConnections(
            Processor processor,
            TransportContext transport,
            ListenerChannels channels,
            Selector selector,
            NetworkCounters counters) {
        this.processor = processor;
        this.transport = transport;
        this.channels = channels;
        this.selector = selector;
        this.counters = counters;
    }

    /** Queues a socket. Returns false if the queue is closed, or if it is full and {@code mayWait} is false. */
    boolean offer(AcceptedSocket accepted, boolean mayWait) throws InterruptedException {
        if (closed) {
            return false;
        }
        if (!queue.offer(accepted)) {
            if (!mayWait) {
                return false;
            }
            long fullSinceNs = transport.time().nanoseconds();
            queue.put(accepted);
            accepted.quota().metrics().blocked(transport.time().nanoseconds() - fullSinceNs);
        }
        return !closed || !queue.remove(accepted);
    }

    ListenerChannels channels() {
        return channels;
    }

    /** Sets the security of new connections. Any thread. */
    void channels(ListenerChannels next) {
        channels = next;
    }

    /**
     * Rejects further sockets. The processor still takes the queued ones, which unblocks a waiting acceptor. Any
     * thread.
     */
    void close() {
        closed = true;
    }

    boolean isEmpty() {
        return queue.isEmpty();
    }

    /** Turns up to 20 queued sockets into connections. */
    void takeInto(ConnectionSet connections) {
        for (int taken = 0; taken < CAPACITY; taken++) {
            AcceptedSocket accepted = queue.poll();
            if (accepted == null) {
                return;
            }
            try {
                long nowNs = transport.time().nanoseconds();
                ClientConnection connection = open(accepted, nowNs);
                connections.add(connection, nowNs);
                if (!channels.accept(connection.channels().security().protocol())) {
                    connection.revoke(); // The change of the protocol may have looked for this connection too early.
                }
                if (connection.channel().isReady() && connection.channel().hasAuthenticator()) {
                    connections.noteLogin(connection); // a plugin's authenticator may need no bytes
                }
                counters.created.add(1, nowNs);
                transport.excess().closeIfOver(); // the limit may have been lowered while it waited
            } catch (IOException e) {
                LOGGER.debug(
                        "client disconnected during connection setup: client={} reason={}",
                        accepted.address(),
                        e.toString());
                accepted.discard();
            } catch (RuntimeException | Error e) {
                LOGGER.error("a connection could not be set up: client={}", accepted.address(), e);
                accepted.discard();
            }
        }
    }

    /** Closes the queued sockets. Any thread, once the processor has ended. */
    void discard() {
        for (AcceptedSocket next = queue.poll(); next != null; next = queue.poll()) {
            next.discard();
        }
    }

    private ClientConnection open(AcceptedSocket accepted, long nowNs) throws IOException {
        ListenerChannels now = used(accepted.route().read());
        try {
            return open(accepted, now, nowNs);
        } catch (IOException | RuntimeException | Error e) {
            now.release();
            throw e;
        }
    }

    /** Acquires a reference to the current channels. Retries if they are replaced concurrently. */
    private ListenerChannels used(ByteBuffer greeting) {
        ListenerChannels now = channels.chosenBy(greeting);
        while (!now.tryUse()) {
            ListenerChannels next = channels.chosenBy(greeting);
            if (next == now) {
                throw new IllegalStateException(
                        "the listener's channel layer or authenticator is closed: " + now.listener());
            }
            now = next;
        }
        return now;
    }

    private ClientConnection open(AcceptedSocket accepted, ListenerChannels now, long nowNs) throws IOException {
        SocketChannel socket = accepted.socket();
        String connectionId = nextId(socket.socket(), accepted.client());
        DelegatingSelectionKey key = new DelegatingSelectionKey(socket, SelectionKey.OP_READ);
        SelectionKey registration = key.register(selector);
        ConnectionSecurity security = new ConnectionSecurity(
                connectionId, key, transport.handshakeExecutor(now.listener()), transport.gate()::versions);
        security.facts().registerAddress(accepted.client());
        security.facts().registerRelay(accepted.route().from());
        ByteBuffer greeting = accepted.takeGreeting();
        if (greeting.hasRemaining()) {
            key.unread(greeting);
        }
        TransportLayer layer = now.layer().part().open(security.lasting());
        if (greeting.hasRemaining() && !(now.layer().part() instanceof PlainLayer)) {
            requireOwnTls(accepted, layer);
        }
        SecureChannel channel = new SecureChannel(security, layer, now, nowNs);
        ClientConnection.Parts parts =
                new ClientConnection.Parts(connectionId, now, accepted, key, channel, new Mailbox());
        ClientConnection connection = new ClientConnection(parts, processor, transport, new ConnectionTraffic(nowNs));
        security.whenEnded(connection::wake);
        registration.attach(connection);
        return connection;
    }

    /** The layer of a plugin would miss the bytes that the acceptor has read. */
    private void requireOwnTls(AcceptedSocket accepted, TransportLayer layer) throws IOException {
        if (!(layer instanceof DirectSslTransportLayer)) {
            String reason =
                    GregorConfigs.RELAY_ENABLE_CONFIG + " needs Gregor's own TLS, which the listener does not have now";
            transport
                    .failures()
                    .note(reason, processor.listener(), accepted.address().getHostAddress());
            layer.close();
            throw new IOException(reason);
        }
    }

    private String nextId(Socket socket, InetSocketAddress client) {
        int index = nextIndex;
        nextIndex = index == Integer.MAX_VALUE ? 0 : index + 1;
        return socket.getLocalAddress().getHostAddress() + ":" + socket.getLocalPort() + "-"
                + client.getAddress().getHostAddress() + ":" + client.getPort() + "-" + processor.id() + "-"
                + index;
    }
}
