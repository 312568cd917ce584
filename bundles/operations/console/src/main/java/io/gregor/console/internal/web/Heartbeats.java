package io.gregor.console.internal.web;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.MessageDigest;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/**
 * Tells whether the client of a long command is still there. The HTTP server does not notice a closed connection before it responds.
 * So a client may promise with a header to ask for the status every few seconds. Shared: any thread.
 */
final class Heartbeats {
    static final String HEADER = "Gregor-Heartbeat";
    static final Duration LIMIT = Duration.ofSeconds(20);

    private final LongSupplier clockNs;

    /** There is one for each command that runs. */
    private final Set<Client> clients = ConcurrentHashMap.newKeySet();

    Heartbeats(LongSupplier clockNs) {
        this.clockNs = clockNs;
    }

    /** Watches a session until the result is closed. */
    Client watch(String sessionKey) {
        Client client = new Client(sessionKey);
        clients.add(client);
        return client;
    }

    /** Notes a request with this key, which need not be valid. */
    void hear(String sessionKey) {
        clients.stream()
                .filter(client -> MessageDigest.isEqual(sessionKey.getBytes(UTF_8), client.sessionKey.getBytes(UTF_8)))
                .forEach(client -> client.heardNs = clockNs.getAsLong());
    }

    /** Shared: any thread. */
    final class Client implements AutoCloseable {
        private final String sessionKey;
        private volatile long heardNs = clockNs.getAsLong();

        private Client(String sessionKey) {
            this.sessionKey = sessionKey;
        }

        boolean isSilent() {
            return clockNs.getAsLong() - heardNs > LIMIT.toNanos();
        }

        @Override
        public void close() {
            clients.remove(this);
        }
    }
}
