package io.gregor.benchmarks.node;

import io.gregor.benchmarks.cluster.Certificate;
import io.gregor.benchmarks.cluster.Cluster;
import io.gregor.benchmarks.cluster.Node;
import io.gregor.benchmarks.cluster.Options;
import io.gregor.benchmarks.cluster.Shape;
import io.gregor.benchmarks.cluster.Target;
import java.net.Socket;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;

/** Opens TLS connections one after the other, each with a full handshake. Owned by the main thread. */
record HandshakeLoad(Options options) implements Load {
    @Override
    public Shape shape() {
        return Shape.WARM_NODE;
    }

    @Override
    public void prepare(Cluster cluster) {}

    @Override
    public int maxWarmUps() {
        return 4;
    }

    @Override
    public List<Case> cases() {
        return List.of(new Case("full TLS handshake", "handshake", this::measure));
    }

    private Sample measure(Cluster cluster) throws Exception {
        Sample ofJdk = window(cluster, Clients.Transport.TLS);
        Sample shown = ofJdk.withCpu("CPU per handshake, us", 1, Goal.NONE);
        if (cluster.target() != Target.GREGOR) {
            return shown;
        }
        double boringMicros = window(cluster, Clients.Transport.BORINGSSL).microsPerUnitWithoutCompilers();
        return shown.with("with BoringSSL, without the JIT compilers", boringMicros)
                .with(
                        "BoringSSL divided by the JDK's engine",
                        boringMicros / ofJdk.microsPerUnitWithoutCompilers(),
                        new Goal(Goal.Kind.FIGURE_AT_MOST, 0.6));
    }

    private Sample window(Cluster cluster, Clients.Transport transport) throws Exception {
        Certificate certificate = new Certificate(options);
        int port = transport.port(cluster.node(1));
        SSLContext context = certificate.clientContext();
        return Sample.of(cluster, () -> {
            long endNs = System.nanoTime() + 2 * options.window().toNanos();
            int count = 0;
            do {
                shakeHands(context, port);
                count++;
            } while (System.nanoTime() - endNs < 0);
            return count;
        });
    }

    /** The client never reads the ticket that the node sends after the handshake, so it has no session to resume. */
    private static void shakeHands(SSLContext context, int port) throws Exception {
        try (Socket plain = new Socket(Node.HOST, port);
                SSLSocket socket = (SSLSocket) context.getSocketFactory().createSocket(plain, Node.HOST, port, true)) {
            plain.setTcpNoDelay(true);
            socket.startHandshake();
            socket.getSession().invalidate();
        }
    }
}
