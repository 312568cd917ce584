package io.gregor.internal.login;

import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * How a connection has got in. It has no secret. The names of the components are stored, and sent to other nodes. Immutable.
 *
 * @param port the port that the listener had
 * @param protocol the security protocol that the listener had
 * @param plugins the listener's channel layer and authenticator, if its settings named any; else empty
 * @param mechanism the SASL mechanism; empty without SASL
 * @param user the name with which it has logged in by PLAIN or SCRAM; empty otherwise, and for a delegation token
 * @param salt a hash of that user's SCRAM salt, which is public and changes with the password; empty without SCRAM
 * @param tls null without TLS
 */
public record Login(
        Client client,
        String listener,
        int port,
        String protocol,
        String plugins,
        String mechanism,
        String user,
        String salt,
        @Nullable Tls tls) {
    private static final long SHORT_LIFE_MS = TimeUnit.DAYS.toMillis(14);

    /** Who has got in. A newer login of the same client replaces the older one. Immutable. */
    public record Client(String principal, String clientId, String address) {
        private static final String NODE = "gregor-node-";
        private static final Pattern NODE_ID = Pattern.compile(NODE + "(\\d{1,9})");

        /** Returns the client id with which a node shows its present credentials to the controllers. */
        public static String idOfNode(int nodeId) {
            return NODE + nodeId;
        }

        /** Reads an {@link #idOfNode}. */
        public static OptionalInt nodeOf(String clientId) {
            if (!clientId.startsWith(NODE)) {
                return OptionalInt.empty();
            }
            Matcher id = NODE_ID.matcher(clientId);
            return id.matches() ? OptionalInt.of(Integer.parseInt(id.group(1))) : OptionalInt.empty();
        }

        /** Returns the id of the node that this client is, if it is one. */
        public OptionalInt node() {
            return nodeOf(clientId);
        }
    }

    /**
     * What the TLS handshake has agreed on. Immutable.
     *
     * @param serverName the host name in the client's greeting; empty if it had none
     * @param request stands for the certificates that the listener has asked for; empty if it has asked for none
     * @param chain the client's certificates; null if it has sent none
     * @param serverChain the certificates that the client has accepted; null if they are not known
     */
    public record Tls(
            String version,
            String cipher,
            String serverName,
            String request,
            @Nullable Chain chain,
            @Nullable Chain serverChain) {}

    /** Returns the client's certificates, if it has sent any. */
    public Optional<Chain> certificate() {
        return Optional.ofNullable(tls).map(Tls::chain);
    }

    /** Whether both have used the same listener, protocol and mechanism. */
    public boolean cameInLike(Login other) {
        return listener.equals(other.listener) && protocol.equals(other.protocol) && mechanism.equals(other.mechanism);
    }

    /**
     * Whether an open connection with this login belongs to the client that has made the newer one. With another certificate, it is
     * rather a second instance, unless certificates are so short-lived that the client must renew them while it runs.
     */
    public boolean isContinuedBy(Login newer) {
        return cameInLike(newer)
                && (certificate().equals(newer.certificate())
                        || certificate()
                                .filter(chain -> chain.untilMs() - chain.fromMs() < SHORT_LIFE_MS)
                                .isPresent());
    }

    /** Returns it with other forms of its two chains. */
    public Login withChains(UnaryOperator<Chain> form) {
        Tls before = tls;
        if (before == null) {
            return this;
        }
        Tls after = new Tls(
                before.version(),
                before.cipher(),
                before.serverName(),
                before.request(),
                Optional.ofNullable(before.chain()).map(form).orElse(null),
                Optional.ofNullable(before.serverChain()).map(form).orElse(null));
        return new Login(client, listener, port, protocol, plugins, mechanism, user, salt, after);
    }
}
