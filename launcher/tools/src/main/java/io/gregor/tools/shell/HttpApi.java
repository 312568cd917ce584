package io.gregor.tools.shell;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;
import java.util.zip.GZIPOutputStream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** A session with the HTTP API of a node. It follows no redirect, so the password reaches no other host. Shared: any thread. */
final class HttpApi implements AutoCloseable {
    static final int OK = 200;

    private static final int WRONG_METHOD = 405;
    private static final int PACKED_FROM_BYTES = 32 * 1024;
    private static final int MAX_PACKED_BYTES = 1 << 20;
    private static final Duration SESSION_LIMIT = Duration.ofSeconds(30);
    private static final Duration PROGRESS = Duration.ofSeconds(15);

    /** With this header, a request promises a probe every few seconds. The node stops applying a file when they cease. */
    private static final String HEARTBEAT = "Gregor-Heartbeat";

    private static final long HEARTBEAT_MS = 3_000;
    private static final ObjectMapper JSON =
            new ObjectMapper().enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS);

    private final URI node;
    private final HttpClient client;
    private final Watchdog.Timing timing;
    private final AtomicReference<String> key = new AtomicReference<>("");

    /** The status and the body of a response. A body that is not JSON becomes an error. Immutable. */
    record Response(int status, JsonNode body) {
        String error() {
            return body.path("error").asText("the response has status=" + status);
        }
    }

    /**
     * Prepares a session.
     *
     * @param authorities a PEM file with the certificates to trust in place of the JDK's
     * @throws IllegalArgumentException if the address or that file will not do
     */
    HttpApi(String url, Optional<Path> authorities, Watchdog.Timing timing) {
        node = checked(url);
        this.timing = timing;
        HttpClient.Builder builder = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .followRedirects(HttpClient.Redirect.NEVER)
                .proxy(HttpClient.Builder.NO_PROXY)
                .connectTimeout(SESSION_LIMIT);
        authorities.map(HttpApi::trusting).ifPresent(builder::sslContext);
        client = builder.build();
    }

    /** A name could resolve to another address by the time of the connection, so only {@code localhost} counts as loopback. */
    private static URI checked(String url) {
        if (!url.matches("https?://[^/@?#\\s]+(/[^?#\\s]*)?")) {
            throw new IllegalArgumentException("--url must be https://HOST:PORT, without a user or a query");
        }
        URI node = URI.create(url.replaceFirst("/+$", ""));
        if (node.getHost() == null) {
            throw new IllegalArgumentException("url=" + url + " must have a valid host and port");
        }
        if (url.startsWith("http:")
                && !node.getHost().matches("localhost|127(\\.(25[0-5]|2[0-4]\\d|1?\\d?\\d)){3}|\\[::1]")) {
            throw new IllegalArgumentException(
                    "url=" + url + " would send the password in clear; use https, or a tunnel to 127.0.0.1");
        }
        return node;
    }

    private static SSLContext trusting(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            KeyStore store = KeyStore.getInstance("PKCS12");
            store.load(null, null);
            for (Certificate one : CertificateFactory.getInstance("X.509").generateCertificates(in)) {
                store.setCertificateEntry("authority-" + store.size(), one);
            }
            if (store.size() == 0) {
                throw new CertificateException("it has none");
            }
            TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trust.init(store);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, trust.getTrustManagers(), null);
            return context;
        } catch (IOException | GeneralSecurityException fault) {
            throw new IllegalArgumentException(
                    "ca=" + file + " must be a file of certificates in PEM: " + fault, fault);
        }
    }

    /** Begins the session. The response lists the commands that the user may run. */
    Response logIn(String user, String password) throws IOException {
        Response response = send(
                post("/session", Map.of("user", user, "password", password)).timeout(SESSION_LIMIT), seconds -> {});
        key.set(response.body().path("key").asText());
        return response;
    }

    /** Returns the description of all routes. */
    Response description() throws IOException {
        return send(request("/openapi.json").timeout(SESSION_LIMIT), seconds -> {});
    }

    /**
     * Runs a command. It tries POST first, so that only the arguments of a command that reads ever stand in an address.
     *
     * @param waiting gets the seconds that it has waited, from time to time
     */
    Response run(String command, List<String> arguments, LongConsumer waiting) throws IOException {
        String path = "/" + command.replace(':', '/');
        HttpRequest.Builder request = post(path, Map.of("arguments", arguments));
        Response response =
                send(command.equalsIgnoreCase("state:apply") ? request.header(HEARTBEAT, "true") : request, waiting);
        if (response.status() != WRONG_METHOD) {
            return response;
        }
        String query = arguments.stream()
                .map(word -> "arg=" + URLEncoder.encode(word, UTF_8))
                .collect(Collectors.joining("&"));
        return send(request(path + (query.isEmpty() ? "" : "?" + query)), waiting);
    }

    private HttpRequest.Builder request(String path) {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(node + "/api" + path));
        String present = String.valueOf(key.get());
        return present.isEmpty() ? request : request.header("Authorization", "Bearer " + present);
    }

    private HttpRequest.Builder post(String path, Object body) throws IOException {
        HttpRequest.Builder request = request(path).header("Content-Type", "application/json");
        byte[] bytes = JSON.writeValueAsBytes(body);
        if (bytes.length < PACKED_FROM_BYTES) {
            return request.POST(HttpRequest.BodyPublishers.ofByteArray(bytes));
        }
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (OutputStream packing = new GZIPOutputStream(packed)) {
            packing.write(bytes);
        }
        if (packed.size() > MAX_PACKED_BYTES) {
            throw new IllegalArgumentException("the request has compressedBytes=" + packed.size() + ", and may have "
                    + MAX_PACKED_BYTES + "; split the file, or run the command on a node");
        }
        return request.header("Content-Encoding", "gzip")
                .POST(HttpRequest.BodyPublishers.ofByteArray(packed.toByteArray()));
    }

    /** A node sends a response in one piece. So once that has begun, only its bytes show that it will end, and no probe does. */
    private Response send(HttpRequest.Builder request, LongConsumer waiting) throws IOException {
        long startMs = timing.clockMs().getAsLong();
        AtomicBoolean hasBegun = new AtomicBoolean();
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        Watchdog watchdog = new Watchdog(() -> hasBegun.get() ? new CompletableFuture<>() : probe(), timing.clockMs());
        HttpRequest built = request.build();
        CompletableFuture<HttpResponse<Void>> sent = client.sendAsync(built, head -> {
            hasBegun.set(true);
            watchdog.hear();
            return HttpResponse.BodySubscribers.ofByteArrayConsumer(part -> {
                part.ifPresent(body::writeBytes);
                watchdog.hear();
            });
        });
        try (watchdog) {
            return read(
                    await(
                            sent,
                            watchdog,
                            startMs,
                            waiting,
                            built.headers().firstValue(HEARTBEAT).isPresent()),
                    body.toByteArray());
        } catch (SilentNodeException frozen) {
            key.set(""); // a logout would wait too
            throw frozen;
        } finally {
            sent.cancel(true);
        }
    }

    /** Any status is an answer, also that of a busy node. The path is one of the API, which a proxy passes on. */
    private CompletableFuture<?> probe() {
        return client.sendAsync(request("/status").build(), HttpResponse.BodyHandlers.discarding());
    }

    private <T> T await(
            CompletableFuture<T> response, Watchdog watchdog, long startMs, LongConsumer waiting, boolean beats)
            throws IOException {
        long reportedMs = 0;
        long beatMs = 0;
        CompletableFuture<?> beat = CompletableFuture.completedFuture(null);
        while (true) {
            try {
                return response.get(timing.checkMs(), TimeUnit.MILLISECONDS);
            } catch (TimeoutException running) {
                watchdog.check();
                long waitedMs = timing.clockMs().getAsLong() - startMs;
                if (beats && beat.isDone() && waitedMs - beatMs >= HEARTBEAT_MS) {
                    beatMs = waitedMs;
                    beat = probe();
                }
                if (waitedMs - reportedMs >= PROGRESS.toMillis()) {
                    reportedMs = waitedMs - waitedMs % PROGRESS.toMillis();
                    waiting.accept(TimeUnit.MILLISECONDS.toSeconds(reportedMs));
                }
            } catch (ExecutionException failed) {
                throw failed.getCause() instanceof IOException fault ? fault : new IOException(failed.getCause());
            } catch (InterruptedException stopped) {
                Thread.currentThread().interrupt();
                throw new IOException("the wait was interrupted", stopped);
            }
        }
    }

    private static Response read(HttpResponse<?> response, byte[] body) throws IOException {
        int status = response.statusCode();
        boolean isRedirect = status / 100 == 3;
        if (isRedirect
                || response.headers()
                        .firstValue("Content-Type")
                        .filter(type -> type.startsWith("application/json"))
                        .isEmpty()) {
            throw new IOException("the response has status=" + status
                    + (isRedirect
                            ? ", and no redirect is followed; give the node's own address"
                            : ", and is not of a node's API"));
        }
        return new Response(status, JSON.readTree(body));
    }

    /** Ends the session, if there is one. A session that cannot be ended runs out by itself. */
    @Override
    public void close() throws IOException {
        HttpRequest.Builder request = request("/session").DELETE().timeout(SESSION_LIMIT);
        if (!String.valueOf(key.getAndSet("")).isEmpty()) {
            send(request, seconds -> {});
        }
    }
}
