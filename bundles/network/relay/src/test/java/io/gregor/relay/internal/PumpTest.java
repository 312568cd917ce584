package io.gregor.relay.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gregor.internal.transport.ConnectionRouter.Route;
import io.gregor.internal.transport.RelayedConnection;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Real sockets on both sides of a loop. */
class PumpTest {
    private final RelayMetrics.Counts counts = new RelayMetrics.Counts();
    private final List<Closeable> opened = new ArrayList<>();
    private RelayLoop loop;

    private record Ends(Socket client, Socket broker, RelayedConnection connection) {}

    private static final class NoLimits implements RelayedConnection.Lease {
        @Override
        public void accountBuffers(boolean isToClient) {}

        @Override
        public long maxIdleMs() {
            return -1;
        }

        @Override
        public void release() {}
    }

    @BeforeEach
    void startLoop() throws IOException {
        loop = new RelayLoop("gregor-relay-test");
        loop.start();
    }

    @AfterEach
    void stop() throws InterruptedException {
        loop.stop();
        opened.forEach(one -> Utils.closeQuietly(one, "socket"));
    }

    private Ends connect() throws IOException {
        try (ServerSocketChannel server =
                ServerSocketChannel.open().bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))) {
            Socket client = peer(server);
            RelayedConnection connection = new RelayedConnection(
                    "L",
                    accept(server),
                    new Route(
                            (InetSocketAddress) client.getLocalSocketAddress(), -1, 2, ByteBuffer.wrap(new byte[] {1})),
                    System.nanoTime());
            connection.lease(new NoLimits());
            Socket broker = peer(server);
            connection.reached(accept(server));
            pump(connection);
            assertThat(broker.getInputStream().read()).as("the greeting").isOne();
            return new Ends(client, broker, connection);
        }
    }

    private void pump(RelayedConnection connection) {
        loop.add(new Pump(connection, counts, () -> {}));
    }

    private Socket peer(ServerSocketChannel server) throws IOException {
        Socket socket =
                new Socket(InetAddress.getLoopbackAddress(), server.socket().getLocalPort());
        socket.setSoTimeout(30_000);
        opened.add(socket);
        return socket;
    }

    private SocketChannel accept(ServerSocketChannel server) throws IOException {
        SocketChannel socket = server.accept();
        socket.configureBlocking(false);
        opened.add(socket);
        return socket;
    }

    @Test
    void aClientThatHasFinishedSendingStillGetsItsResponse() throws IOException {
        Ends ends = connect();
        ends.client().getOutputStream().write(2);
        ends.client().shutdownOutput();
        assertThat(ends.broker().getInputStream().readAllBytes()).containsExactly(2);

        ends.broker().getOutputStream().write(3);
        ends.broker().close();

        assertThat(ends.client().getInputStream().readAllBytes()).containsExactly(3);
        await().until(ends.connection()::isClosed);
        assertThat(List.of(counts.getBytesFromClients(), counts.getBytesToClients()))
                .containsExactly(2L, 1L);
    }

    @Test
    void aResetEndsTheOtherSide() throws IOException {
        Ends ends = connect();
        ends.client().setSoLinger(true, 0);
        ends.client().close();

        assertThat(ends.broker().getInputStream().read()).isNegative();
    }

    @Test
    void aSlowReaderHoldsUpNobodyAndLosesNothingInAnUpdate() throws Exception {
        byte[] bytes = new byte[32 << 20];
        new Random(1).nextBytes(bytes);
        Ends slow = connect();
        FutureTask<Boolean> writing = new FutureTask<>(() -> {
            slow.broker().getOutputStream().write(bytes);
            slow.broker().shutdownOutput();
            return true;
        });
        new Thread(writing).start();
        await().until(() -> counts.getBytesToClients() > 0
                && System.nanoTime() - slow.connection().activeNs() > 100_000_000);

        connect();
        loop.stop();
        startLoop();
        pump(slow.connection());

        assertThat(Arrays.mismatch(slow.client().getInputStream().readAllBytes(), bytes))
                .isNegative();
        assertThat(writing.get()).isTrue();
    }

    @Test
    void aDrainEndsABusyConnectionWithoutAnUnansweredRequest() throws Exception {
        Ends ends = connect();
        FutureTask<Long> echo = new FutureTask<>(
                () -> ends.broker().getInputStream().transferTo(ends.broker().getOutputStream()));
        new Thread(echo).start();
        ends.connection()
                .drain(new RelayedConnection.Drain(System.nanoTime(), System.nanoTime() + TimeUnit.MINUTES.toNanos(1)));

        long answered = 0;
        try {
            for (ends.client().getOutputStream().write(7);
                    ends.client().getInputStream().read() == 7;
                    ends.client().getOutputStream().write(7)) {
                answered++;
            }
        } catch (SocketException reset) {
            // The relay has not read the last request.
        }

        assertThat(echo.get()).isEqualTo(answered);
    }

    @Test
    void aSilenceEndsOnlyWhatTheTargetCannotEnd() {
        assertThat(new Silence(Long.MAX_VALUE, true, false).isTooLong(false, false, 1))
                .isFalse();
        assertThat(new Silence(Silence.LINGER_MS, true, false).isTooLong(true, false, -1))
                .isTrue();
        assertThat(new Silence(600, true, true).isTooLong(false, false, 600)).isTrue();
        assertThat(new Silence(600, true, true).isTooLong(false, false, -1)).isFalse();
        assertThat(new Silence(599, true, false).isTooLong(false, true, 600)).isFalse();
    }
}
