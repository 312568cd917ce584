package io.gregor.transport.internal.connection;

import io.gregor.internal.login.Login;
import io.gregor.transport.internal.login.RoleLogins;
import org.apache.kafka.common.protocol.ApiKeys;
import org.jspecify.annotations.Nullable;

/** Tells the role how one connection has got in, or that it has failed to. Owned by the processor thread; any may call {@link #get}. */
final class ConnectionLogin {
    private final RoleLogins clients;
    private final ClientConnection connection;
    private volatile @Nullable Login login;
    private boolean isIn;
    private boolean hasTried;

    ConnectionLogin(RoleLogins clients, ClientConnection connection) {
        this.clients = clients;
        this.connection = connection;
    }

    /** Null until the first request, which has the client id, and for a connection of another node. */
    @Nullable
    Login get() {
        return login;
    }

    void inherit(@Nullable Login left) {
        login = left;
        isIn = left != null;
    }

    /** Called for each request. */
    void requested(short apiKey, String clientId) {
        if (!isIn) {
            isIn = clients.provesLogin(apiKey, clientId);
            hasTried |= apiKey == ApiKeys.SASL_HANDSHAKE.id;
            if (isIn) {
                login = clients.add(
                        connection,
                        clientId,
                        connection.accepted().socket().socket().getLocalPort(),
                        connection.channels(),
                        connection.channel());
            }
        }
    }

    /** Notes that the client has sent what the listener cannot take. A port scan that sends nothing has not tried to get in. */
    void refused() {
        hasTried = true;
    }

    void closed() {
        Login known = login;
        if (known != null) {
            clients.closed(known);
        } else if (!isIn && (hasTried || connection.channel().isRefused())) {
            clients.failed(connection, connection.channel());
        }
    }
}
