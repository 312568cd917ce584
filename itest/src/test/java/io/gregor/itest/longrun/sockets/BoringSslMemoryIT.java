package io.gregor.itest.longrun.sockets;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.itest.LongRun;
import io.gregor.itest.security.SecuredNode;
import io.gregor.itest.security.TestCertificates;
import io.gregor.itest.security.TestStores;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSocket;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Connections that end in every way, and reloads among them, leave no native memory behind. It needs Linux. */
@LongRun(property = "gregor.it.tls.connections", inGroup = "100000")
class BoringSslMemoryIT {
    private static final int CONNECTIONS = Integer.getInteger("gregor.it.tls.connections", 0);
    private static final int READINGS = 10;
    private static final int CONNECTIONS_PER_RELOAD = 500;

    /** An engine that is not freed holds more than 4 KB. */
    private static final long MOST_BYTES_PER_CONNECTION = 100;

    private final SSLContext context =
            TestStores.presenting(TestCertificates.client("jane"), TestCertificates.authority());

    @Test
    void theResidentMemoryStaysLevel(@TempDir Path home) throws IOException {
        try (SecuredNode node = SecuredNode.start(
                home, "-Xms256m", "-Xmx256m", "-XX:+AlwaysPreTouch", "listener.name.ssl.gregor.ssl.engine=boringssl")) {
            int port = node.port(SecurityProtocol.SSL);
            byte[] hello = hello();
            List<Long> residentKb = new ArrayList<>();
            for (int count = 1; count <= CONNECTIONS; count++) {
                connect(port, count, hello);
                if (count % CONNECTIONS_PER_RELOAD == 0) {
                    assertThat(node.process().shell("certificate:reload SSL").output())
                            .contains("engine=boringssl");
                }
                if (count % (CONNECTIONS / READINGS) == 0) {
                    residentKb.add(residentKb(node.process().pid()));
                    System.out.println("connections=" + count + " residentKb=" + residentKb.get(residentKb.size() - 1));
                }
            }

            long secondHalfBytes = 1024 * (residentKb.get(READINGS - 1) - residentKb.get(READINGS / 2 - 1));
            assertThat(secondHalfBytes).isLessThan(MOST_BYTES_PER_CONNECTION * CONNECTIONS / 2);
            assertThat(node.process().loggedErrors()).isEmpty();
        }
    }

    private byte[] hello() throws IOException {
        SSLEngine client = context.createSSLEngine();
        client.setUseClientMode(true);
        ByteBuffer record = ByteBuffer.allocate(20_000);
        client.wrap(ByteBuffer.allocate(0), record);
        return Arrays.copyOf(record.array(), record.position());
    }

    private void connect(int port, int count, byte[] hello) throws IOException {
        try (Socket socket = new Socket("127.0.0.1", port)) {
            socket.setTcpNoDelay(true);
            socket.setSoLinger(true, 0); // leaves no port in TIME_WAIT
            switch (count % 7) {
                case 0 -> shakeHands(socket, "TLSv1.3").close();
                case 1 -> shakeHands(socket, "TLSv1.2");
                case 2 -> socket.getOutputStream().write(hello);
                case 3 -> socket.getOutputStream().write(hello, 0, hello.length / 2);
                case 4 -> socket.getOutputStream().write(new byte[] {0, 0, 0, 9, 0, 18, 0, 0});
                default -> {
                    socket.getOutputStream().write(hello);
                    assertThat(socket.getInputStream().read())
                            .as("the type of a handshake record")
                            .isEqualTo(22);
                }
            }
        }
    }

    private SSLSocket shakeHands(Socket socket, String protocol) throws IOException {
        SSLSocket tls =
                (SSLSocket) context.getSocketFactory().createSocket(socket, "127.0.0.1", socket.getPort(), true);
        tls.setEnabledProtocols(new String[] {protocol});
        tls.startHandshake();
        tls.getOutputStream().write(0);
        tls.getSession().invalidate();
        return tls;
    }

    private static long residentKb(long pid) throws IOException {
        return Files.readAllLines(Path.of("/proc/" + pid + "/status")).stream()
                .filter(line -> line.startsWith("RssAnon:"))
                .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
                .sum();
    }
}
