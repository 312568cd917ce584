package io.gregor.transport.internal.connection;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.server.network.ConnectionDisconnectListener;
import org.junit.jupiter.api.Test;

class DisconnectListenersTest {
    private final DisconnectListeners disconnectListeners = new DisconnectListeners();
    private final List<String> events = new ArrayList<>();

    @Test
    void notifiesTheNextListenerAfterOneThrows() {
        disconnectListeners.add(connection -> {
            throw new IllegalStateException("planted");
        });
        disconnectListeners.add(connection -> {
            throw new AssertionError("planted");
        });
        disconnectListeners.add(events::add);

        disconnectListeners.notifyDisconnect("127.0.0.1:9092-127.0.0.1:50000-0-1");

        assertThat(events).containsExactly("127.0.0.1:9092-127.0.0.1:50000-0-1");
    }

    @Test
    void removedListenerIsNotNotified() {
        ConnectionDisconnectListener listener = events::add;
        disconnectListeners.add(listener);
        disconnectListeners.remove(listener);

        disconnectListeners.notifyDisconnect("127.0.0.1:9092-127.0.0.1:50000-0-1");

        assertThat(events).isEmpty();
    }
}
