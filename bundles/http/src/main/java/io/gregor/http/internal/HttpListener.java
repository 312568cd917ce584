package io.gregor.http.internal;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsExchange;
import com.sun.net.httpserver.HttpsServer;
import io.gregor.internal.node.EngineThread;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import org.jspecify.annotations.Nullable;

/** One bound address, with threads and limits of its own. Shared: any thread. */
final class HttpListener implements AutoCloseable {
    static final int MAX_BODY_BYTES = 1 << 20;

    private static final Duration CLIENT_LIMIT = Duration.ofSeconds(10);
    private static final int MAX_THREADS = 128;
    private static final int BACKLOG = 128;

    /** The JDK reads these once for the whole process. The operator's system properties win. */
    private static final Map<String, String> JDK_SETTINGS = Map.of(
            "jdk.httpserver.maxConnections", "1024",
            "sun.net.httpserver.maxReqHeaderSize", "65536",
            "sun.net.httpserver.nodelay", "true");

    private final HttpServer server;
    private final URI address;
    private final HttpHandler routes;
    private final ClientWaits waits;
    private final ExecutorService threads;

    private HttpListener(HttpServer server, URI configured, HttpHandler routes, Duration clientLimit) {
        int port = server.getAddress().getPort();
        this.server = server;
        this.address = URI.create(configured.getScheme() + "://" + configured.getHost() + ":" + port);
        this.routes = routes;
        this.waits = new ClientWaits(clientLimit);
        this.threads = new ThreadPoolExecutor(
                0,
                MAX_THREADS,
                1,
                TimeUnit.MINUTES,
                new SynchronousQueue<>(),
                EngineThread.daemons("gregor-http-" + port + "-"));
    }

    /**
     * Binds the address and serves it.
     *
     * @param tls makes the engine of each connection; null for plain HTTP
     */
    static HttpListener open(URI address, HttpHandler routes, @Nullable Supplier<SSLEngine> tls) throws IOException {
        return open(address, routes, tls, CLIENT_LIMIT);
    }

    static HttpListener open(URI address, HttpHandler routes, @Nullable Supplier<SSLEngine> tls, Duration clientLimit)
            throws IOException {
        JDK_SETTINGS.forEach(System.getProperties()::putIfAbsent);
        InetSocketAddress socket = resolve(address.getHost(), address.getPort());
        HttpServer server = tls == null ? HttpServer.create(socket, BACKLOG) : secure(socket, tls);
        HttpListener listener = new HttpListener(server, address, routes, clientLimit);
        listener.start();
        return listener;
    }

    private static HttpServer secure(InetSocketAddress socket, Supplier<SSLEngine> tls) throws IOException {
        HttpsServer server = HttpsServer.create(socket, BACKLOG);
        server.setHttpsConfigurator(new TlsConfigurator(tls));
        return server;
    }

    static InetSocketAddress resolve(String host, int port) throws UnknownHostException {
        InetSocketAddress socket = new InetSocketAddress(host, port);
        if (socket.isUnresolved()) {
            throw new UnknownHostException("the host is unknown");
        }
        return socket;
    }

    private void start() {
        server.createContext("/", this::serve);
        server.setExecutor(exchange -> threads.execute(() -> receive(exchange)));
        server.start();
    }

    /** The JDK's task reads the request's head, and then calls {@link #serve} on the same thread. */
    private void receive(Runnable exchange) {
        waits.begin();
        try {
            exchange.run();
        } finally {
            waits.end();
        }
    }

    private void serve(HttpExchange exchange) throws IOException {
        byte[] body = exchange.getRequestBody().readNBytes(MAX_BODY_BYTES + 1);
        waits.end();
        LimitedExchange limited = new LimitedExchange(exchange, body, waits);
        if (body.length > MAX_BODY_BYTES) {
            limited.getResponseHeaders().set("Connection", "close");
            PlainText.send(limited, 413, "the request is too large: limitBytes=" + MAX_BODY_BYTES);
        } else {
            routes.handle(
                    exchange instanceof HttpsExchange tls ? new SecureExchange(limited, tls.getSSLSession()) : limited);
        }
        limited.finish();
    }

    /** The host as configured, and the real port. */
    URI address() {
        return address;
    }

    /** Closes the port and its connections. A handler that still runs learns it from its next write. */
    @Override
    public void close() {
        server.stop(0);
        threads.shutdown();
        waits.close();
    }
}
