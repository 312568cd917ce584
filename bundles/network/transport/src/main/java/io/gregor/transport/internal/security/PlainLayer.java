package io.gregor.transport.internal.security;

import io.gregor.api.security.ChannelLayer;
import io.gregor.api.security.SecuredConnection;
import io.gregor.engine.network.DelegatingSelectionKey;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import org.apache.kafka.common.network.PlaintextTransportLayer;
import org.apache.kafka.common.network.TransportLayer;

/** The layer that changes nothing: Kafka's plaintext layer. Immutable. */
public final class PlainLayer implements ChannelLayer {
    @Override
    public TransportLayer open(SecuredConnection connection) throws IOException {
        return DelegatingSelectionKey.hasGreeting(connection.key())
                ? new Greeted(connection.key())
                : new PlaintextTransportLayer(connection.key());
    }

    /** Returns first what the acceptor has read from the socket. It is a class of its own, so that other connections pay nothing. */
    private static final class Greeted extends PlaintextTransportLayer {
        Greeted(SelectionKey key) throws IOException {
            super(key);
        }

        @Override
        public int read(ByteBuffer target) throws IOException {
            int early = DelegatingSelectionKey.readGreeting(selectionKey(), target);
            return early > 0 ? early : super.read(target);
        }
    }
}
