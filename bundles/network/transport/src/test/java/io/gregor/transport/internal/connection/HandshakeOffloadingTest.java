package io.gregor.transport.internal.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.api.security.ChannelLayer;
import io.gregor.api.security.ListenerAuthenticator;
import io.gregor.api.security.ListenerSecurity;
import io.gregor.api.security.SecuredConnection;
import io.gregor.internal.node.NodeFaults;
import io.gregor.internal.node.Role;
import io.gregor.internal.request.Connection;
import io.gregor.internal.request.FrameIntake;
import io.gregor.internal.request.FrameResult;
import io.gregor.internal.resident.transport.RefCounted;
import io.gregor.internal.transport.ConnectionRouter.Route;
import io.gregor.testing.Fake;
import io.gregor.testing.FakeNodeConfig;
import io.gregor.transport.NoAuthenticators;
import io.gregor.transport.internal.limits.AcceptedSocket;
import io.gregor.transport.internal.limits.ConnectionQuotas;
import io.gregor.transport.internal.limits.QuotaSettings;
import io.gregor.transport.internal.security.HandshakeExecutor;
import io.gregor.transport.internal.security.ListenerChannels;
import io.gregor.transport.internal.security.SecurityParts;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.network.PlaintextTransportLayer;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.server.fault.FaultHandler;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Uses real sockets and processors with a layer that starts a handshake task for each byte of its handshake. */
class HandshakeOffloadingTest {
    private static final ListenerName NAME = new ListenerName("L");
    private static final int TASKS = 12;
    private static final byte[] FRAME = {0, 0, 0, 1, 7};

    private final AtomicInteger frames = new AtomicInteger();
    private final AtomicInteger closes = new AtomicInteger();
    private final AtomicInteger violations = new AtomicInteger();
    private final List<Socket> clients = new ArrayList<>();
    private final List<Processor> processors = new ArrayList<>();
    private final Metrics metrics = new Metrics();
    private volatile Consumer<OffloadingLayer> task = layer -> Thread.onSpinWait();
    private volatile int bytesOfHandshake = TASKS;
    private TransportContext transport;
    private ConnectionQuotas.ListenerQuota quota;
    private ServerSocketChannel server;
    private ListenerChannels channels;

    private final class OffloadingLayer extends PlaintextTransportLayer {
        private final SecuredConnection connection;
        private final ByteBuffer one = ByteBuffer.allocate(1);
        private int left = bytesOfHandshake;
        private volatile boolean isInTask;

        OffloadingLayer(SecuredConnection connection) throws IOException {
            super(connection.key());
            this.connection = connection;
        }

        @Override
        public boolean ready() {
            return left == 0;
        }

        @Override
        public void handshake() {
            note();
            int count = readOne();
            if (count > 0) {
                connection.aside(() -> {
                    isInTask = true;
                    try {
                        task.accept(this);
                        left--;
                    } finally {
                        isInTask = false;
                    }
                });
            }
        }

        private int readOne() {
            try {
                int count = read(one.clear());
                if (count < 0) {
                    throw new EOFException();
                }
                return count;
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        @Override
        public void close() throws IOException {
            note();
            closes.incrementAndGet();
            super.close();
        }

        private void note() {
            if (isInTask) {
                violations.incrementAndGet();
            }
        }
    }

    @BeforeEach
    void open() throws IOException {
        FakeNodeConfig config = FakeNodeConfig.of();
        NodeFaults faults = Fake.of(NodeFaults.class, Map.of("fatal", (FaultHandler) (message, fault) -> {
            violations.incrementAndGet();
            return new RuntimeException(message, fault);
        }));
        transport = new TransportContext(Role.BROKER, config, faults, metrics);
        quota = transport.quotas().addListener(NAME, QuotaSettings.of(NAME, config.values()), false);
        ChannelLayer layer = OffloadingLayer::new;
        ListenerSecurity security = new ListenerSecurity(NAME, SecurityProtocol.PLAINTEXT, Map.of());
        ListenerAuthenticator anonymous = new NoAuthenticators().forListener(security);
        HandshakeExecutor executor = transport.handshakeExecutor(NAME);
        channels = new ListenerChannels(
                security,
                false,
                new RefCounted<>(layer, layer::close, executor),
                new RefCounted<>(anonymous, anonymous::close, executor),
                new SecurityParts(ignored -> layer, ignored -> anonymous, "none", null),
                null);
        transport.intake().fill(new FrameIntake() {
            @Override
            public FrameResult take(Connection connection, ByteBuffer frame, long nowNs, Runnable onRelease) {
                frames.incrementAndGet();
                return FrameResult.CLOSE;
            }
        });
        server = ServerSocketChannel.open().bind(new InetSocketAddress("127.0.0.1", 0), 500);
    }

    @AfterEach
    void close() throws Exception {
        processors.forEach(processor -> processor.beginShutdown(0));
        for (Processor processor : processors) {
            assertThat(processor.awaitEnd(10_000)).isTrue();
        }
        for (Socket client : clients) {
            client.close();
        }
        server.close();
        transport.close();
        metrics.close();
        assertThat(violations).hasValue(0);
    }

    @Test
    void handshakesEndWhereverTheConnectionsMoveMeanwhile() throws Exception {
        int count = 300;
        start(4);
        for (int client = 0; client < count; client++) {
            connect(processors.get(client % 4), TASKS, true);
        }
        for (int moves = 0; frames.get() < count && moves < 5_000; moves++) {
            ProcessorRoundRobin targets = new ProcessorRoundRobin();
            targets.replace(List.of(processors.get((moves + 1) % 4), processors.get((moves + 2) % 4)));
            processors.get(moves % 4).migrate(20, targets);
            LockSupport.parkNanos(100_000);
        }
        ProcessorRoundRobin last = new ProcessorRoundRobin();
        last.replace(List.of(processors.get(0)));
        processors.stream().skip(1).forEach(processor -> processor.retire(last));

        for (Socket client : clients) {
            assertThat(client.getInputStream().read()).isEqualTo(-1);
        }
        await(() -> closes.get() == count);
        assertThat(frames).hasValue(count);
        assertThat(processors.stream().mapToInt(Processor::connectionCount).sum())
                .isZero();
    }

    @Test
    void socketIsClosedAtOnceAndTheLayerAfterItsTask() throws Exception {
        CountDownLatch isInTask = new CountDownLatch(1);
        CountDownLatch mayEnd = new CountDownLatch(1);
        task = layer -> {
            isInTask.countDown();
            awaitQuietly(mayEnd);
        };
        start(1);
        Socket client = connect(processors.get(0), 1, false);
        isInTask.await();

        assertThat(transport.processors().kill(connections().get(0).id())).isTrue();
        assertThat(client.getInputStream().read()).isEqualTo(-1);
        assertThat(closes).hasValue(0);
        mayEnd.countDown();

        await(() -> closes.get() == 1);
    }

    @Test
    void clientThatKeepsSendingCostsNothingWhileItsTaskRuns() throws Exception {
        CountDownLatch isInTask = new CountDownLatch(1);
        CountDownLatch mayEnd = new CountDownLatch(1);
        task = layer -> {
            isInTask.countDown();
            awaitQuietly(mayEnd);
        };
        bytesOfHandshake = 1;
        start(1);
        Socket client = connect(processors.get(0), 1, true);
        isInTask.await();
        long selects = selects();
        client.getOutputStream().write(new byte[1_000]);
        client.getOutputStream().flush();
        connect(processors.get(0), 0, false); // makes the processor run a turn
        await(() -> connections().size() == 2);

        assertThat(selects() - selects).isLessThan(10);
        assertThat(frames).hasValue(0);
        mayEnd.countDown();
        await(() -> frames.get() == 1);
    }

    @Test
    void taskThatThrowsClosesOnlyItsConnection() throws Exception {
        task = layer -> {
            throw new IllegalStateException("a bug");
        };
        start(1);
        Socket faulty = connect(processors.get(0), 1, false);
        assertThat(faulty.getInputStream().read()).isEqualTo(-1);
        task = layer -> {};
        Socket next = connect(processors.get(0), TASKS, true);

        assertThat(next.getInputStream().read()).isEqualTo(-1);
        assertThat(frames).hasValue(1);
    }

    @Test
    void processorShutsDownThoughATaskHangs() throws Exception {
        CountDownLatch isInTask = new CountDownLatch(2);
        CountDownLatch mayEnd = new CountDownLatch(1);
        task = layer -> {
            isInTask.countDown();
            awaitQuietly(mayEnd);
        };
        start(1);
        Socket client = connect(processors.get(0), 1, false);
        connect(processors.get(0), 1, false);
        isInTask.await();

        processors.get(0).beginShutdown(60_000_000_000L);
        assertThat(processors.get(0).awaitEnd(10_000)).isTrue();
        assertThat(client.getInputStream().read()).isEqualTo(-1);
        channels.retire();
        mayEnd.countDown();

        await(() -> closes.get() == 2);
    }

    private void start(int count) throws IOException {
        for (int id = 0; id < count; id++) {
            Processor processor = new Processor(id, transport, channels);
            processors.add(processor);
            processor.start();
        }
    }

    /** A client that sends so many bytes of its handshake, and perhaps a frame, and then waits. */
    private Socket connect(Processor processor, int handshakeBytes, boolean sendsFrame) throws Exception {
        Socket client = new Socket("127.0.0.1", server.socket().getLocalPort());
        client.setSoTimeout(20_000);
        clients.add(client);
        ByteBuffer bytes = ByteBuffer.allocate(handshakeBytes + FRAME.length).position(handshakeBytes);
        if (sendsFrame) {
            bytes.put(FRAME);
        }
        client.getOutputStream().write(bytes.array(), 0, bytes.position());
        SocketChannel accepted = server.accept();
        accepted.configureBlocking(false);
        quota.tryAcquireSlot(() -> {});
        quota.tryAddress(client.getLocalAddress());
        processor.offer(
                new AcceptedSocket(
                        accepted,
                        Route.direct((InetSocketAddress) client.getLocalSocketAddress()),
                        quota,
                        transport.socketBuffers()),
                true);
        return client;
    }

    private List<ClientConnection> connections() {
        return processors.stream()
                .flatMap(processor -> processor.connections().all().stream())
                .toList();
    }

    private long selects() {
        return processors.get(0).connections().counters().selects.total();
    }

    private static void await(Callable<Boolean> condition) {
        Awaitility.await()
                .atMost(Duration.ofSeconds(20))
                .pollInterval(Duration.ofMillis(5))
                .until(condition);
    }

    private static void awaitQuietly(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
