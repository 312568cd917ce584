package io.gregor.transport.internal.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.api.security.ChannelLayer;
import io.gregor.api.security.ListenerAuthenticator;
import io.gregor.api.security.ListenerSecurity;
import io.gregor.internal.node.NodeFaults;
import io.gregor.internal.node.Role;
import io.gregor.internal.request.Connection;
import io.gregor.internal.request.FrameIntake;
import io.gregor.internal.request.FrameResult;
import io.gregor.internal.request.OutgoingResponse;
import io.gregor.internal.resident.transport.RefCounted;
import io.gregor.internal.transport.ConnectionRouter.Route;
import io.gregor.testing.Fake;
import io.gregor.testing.FakeNodeConfig;
import io.gregor.transport.NoAuthenticators;
import io.gregor.transport.internal.limits.AcceptedSocket;
import io.gregor.transport.internal.limits.ConnectionQuotas;
import io.gregor.transport.internal.limits.QuotaSettings;
import io.gregor.transport.internal.security.ListenerChannels;
import io.gregor.transport.internal.security.SecurityParts;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.network.ByteBufferSend;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.network.PlaintextTransportLayer;
import org.apache.kafka.common.network.Send;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.server.fault.FaultHandler;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/**
 * Real processors and sockets, with a dispatch that echoes each frame. A frame's bytes say how its handler behaves.
 * Owned by the test's thread.
 */
abstract class InlineFixture {
    static final int LIMIT_MS = 60_000;
    static final byte QUICK = 1;
    static final byte HANG = 2;
    static final byte HANG_AND_DECLINE = 3;
    static final byte HANG_AND_FAIL = 4;
    static final byte RESPOND_AND_HANG = 5;
    private static final ListenerName NAME = new ListenerName("L");

    final CompletableFuture<Void> mayReturn = new CompletableFuture<>();

    /** The threads that have begun to hang in an inline request. */
    final Queue<Thread> hung = new ConcurrentLinkedQueue<>();

    final AtomicInteger queued = new AtomicInteger();
    TransportContext transport;
    ConnectionQuotas.ListenerQuota quota;
    private final Queue<Throwable> fatal = new ConcurrentLinkedQueue<>();
    private final List<Socket> sockets = new ArrayList<>();
    private final List<Processor> processors = new ArrayList<>();
    private final Metrics metrics = new Metrics();
    private ServerSocketChannel server;
    private ListenerChannels channels;

    private final class Echo implements FrameIntake {
        @Override
        public FrameResult take(Connection connection, ByteBuffer frame, long nowNs, Runnable onRelease) {
            queued.incrementAndGet();
            if (frame.get(0) == HANG) {
                mayReturn.thenRun(() -> respond(connection, frame));
            } else {
                respond(connection, frame);
            }
            return FrameResult.QUEUED;
        }

        @Override
        public boolean serveInline(
                Connection connection, ByteBuffer frame, long nowNs, Runnable onRelease, Runnable beforeHandler) {
            ByteBuffer whole = frame.duplicate();
            byte kind = frame.get();
            beforeHandler.run();
            if (kind == RESPOND_AND_HANG) {
                respond(connection, whole);
            }
            if (kind != QUICK) {
                hung.add(Thread.currentThread());
                mayReturn.join();
            }
            if (kind == HANG_AND_FAIL) {
                throw new AssertionError("planned");
            }
            if (kind == QUICK || kind == HANG) {
                respond(connection, whole);
            }
            return kind != HANG_AND_DECLINE;
        }

        private static void respond(Connection connection, ByteBuffer frame) {
            ByteBuffer copy = ByteBuffer.allocate(frame.remaining()).put(frame).flip();
            connection.post(new Response(OutgoingResponse.Kind.SEND, ByteBufferSend.sizePrefixed(copy)));
        }
    }

    private record Response(Kind kind, Send send) implements OutgoingResponse {
        @Override
        public void dequeued(long nowNs) {}

        @Override
        public void completed(long nowNs) {}

        @Override
        public void dropped() {}
    }

    record Client(Socket socket) {
        /** Sends the frames with one write. */
        void send(byte[]... frames) throws IOException {
            ByteArrayOutputStream all = new ByteArrayOutputStream();
            for (byte[] frame : frames) {
                all.write(
                        ByteBuffer.allocate(Integer.BYTES).putInt(frame.length).array());
                all.write(frame);
            }
            all.writeTo(socket.getOutputStream());
        }

        byte[] receive() throws IOException {
            DataInputStream in = new DataInputStream(socket.getInputStream());
            return in.readNBytes(in.readInt());
        }

        void assertIsServed() throws IOException {
            send(frame(QUICK));
            assertThat(receive()).isEqualTo(frame(QUICK));
        }

        boolean isClosed() throws IOException {
            return socket.getInputStream().read() == -1;
        }
    }

    @BeforeEach
    void open() throws IOException {
        FakeNodeConfig config = FakeNodeConfig.of();
        NodeFaults faults = Fake.of(NodeFaults.class, Map.of("fatal", (FaultHandler) (message, fault) -> {
            fatal.add(fault);
            return new RuntimeException(message, fault);
        }));
        transport = new TransportContext(Role.BROKER, config, faults, metrics);
        quota = transport.quotas().addListener(NAME, QuotaSettings.of(NAME, config.values()), false);
        ChannelLayer layer = secured -> new PlaintextTransportLayer(secured.key());
        ListenerSecurity security = new ListenerSecurity(NAME, SecurityProtocol.PLAINTEXT, Map.of());
        ListenerAuthenticator anonymous = new NoAuthenticators().forListener(security);
        channels = new ListenerChannels(
                security,
                false,
                new RefCounted<>(layer, layer::close, Runnable::run),
                new RefCounted<>(anonymous, anonymous::close, Runnable::run),
                new SecurityParts(ignored -> layer, ignored -> anonymous, "none", null),
                null);
        transport.intake().fill(new Echo());
        server = ServerSocketChannel.open().bind(new InetSocketAddress("127.0.0.1", 0));
    }

    @AfterEach
    void close() throws Exception {
        mayReturn.complete(null);
        processors.forEach(processor -> processor.beginShutdown(0));
        for (Processor processor : processors) {
            assertThat(processor.awaitEnd(LIMIT_MS)).isTrue();
        }
        for (Socket socket : sockets) {
            socket.close();
        }
        server.close();
        transport.close();
        metrics.close();
        assertThat(fatal).isEmpty();
    }

    static byte[] frame(byte kind) {
        return frame(kind, 10);
    }

    static byte[] frame(byte kind, int length) {
        byte[] frame = new byte[length];
        Arrays.fill(frame, kind);
        return frame;
    }

    Processor start() throws IOException {
        Processor processor = new Processor(processors.size(), transport, channels);
        processors.add(processor);
        processor.start();
        return processor;
    }

    Client connect(Processor processor) throws IOException, InterruptedException {
        Socket socket = new Socket("127.0.0.1", server.socket().getLocalPort());
        socket.setSoTimeout(LIMIT_MS);
        sockets.add(socket);
        SocketChannel accepted = server.accept();
        accepted.configureBlocking(false);
        quota.tryAcquireSlot(() -> {});
        quota.tryAddress(socket.getLocalAddress());
        processor.offer(
                new AcceptedSocket(
                        accepted,
                        Route.direct((InetSocketAddress) socket.getLocalSocketAddress()),
                        quota,
                        transport.socketBuffers()),
                true);
        return new Client(socket);
    }
}
