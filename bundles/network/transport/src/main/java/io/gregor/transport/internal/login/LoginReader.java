package io.gregor.transport.internal.login;

import io.gregor.internal.events.NodeEvents;
import io.gregor.internal.login.Chain;
import io.gregor.internal.login.Login;
import io.gregor.internal.login.LoginJudge;
import io.gregor.internal.security.PresentedCertificates;
import io.gregor.shared.keys.GregorConfigs;
import io.gregor.transport.internal.security.ListenerChannels;
import io.gregor.transport.internal.security.SecureChannel;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.ExtendedSSLSession;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SNIServerName;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.apache.kafka.common.network.SslTransportLayer;
import org.jspecify.annotations.Nullable;

/** Reads from a connection how it has got in. Shared: the thread that owns the connection calls it. */
record LoginReader(Chains chains) {
    /** Returns the names that {@link Login#plugins} has for a listener. */
    static String plugins(ListenerChannels channels) {
        return Stream.of(GregorConfigs.CHANNEL_LAYER_CONFIG, GregorConfigs.AUTHENTICATOR_CONFIG)
                .map(key -> Objects.toString(channels.security().settings().get(key), ""))
                .filter(name -> !name.isEmpty())
                .collect(Collectors.joining(" and "));
    }

    Login read(Login.Client client, int port, SecureChannel channel) {
        ListenerChannels channels = channel.channels();
        String mechanism = channel.hasChosenSaslMechanism() ? channel.mechanism() : "";
        String user = channel.principal().tokenAuthenticated() ? "" : NodeEvents.bounded(channel.claimedUser());
        return new Login(
                client,
                channels.listener().value(),
                port,
                channels.security().protocol().name,
                plugins(channels),
                mechanism,
                user,
                channels.authenticator().part() instanceof LoginJudge own ? own.salt(mechanism, user) : "",
                channel.layer() instanceof SslTransportLayer tls ? tls(tls.sslSession(), channels) : null);
    }

    private Login.Tls tls(SSLSession session, ListenerChannels channels) {
        String request = channels.layer().part() instanceof PresentedCertificates own ? own.certificateRequest() : "";
        return new Login.Tls(
                session.getProtocol(),
                session.getCipherSuite(),
                serverName(session),
                request,
                request.isEmpty() ? null : chain(ofClient(session)),
                chain(session.getLocalCertificates()));
    }

    private static String serverName(SSLSession session) {
        List<SNIServerName> names =
                session instanceof ExtendedSSLSession extended ? extended.getRequestedServerNames() : List.of();
        return !names.isEmpty() && names.get(0) instanceof SNIHostName host
                ? NodeEvents.bounded(host.getAsciiName())
                : "";
    }

    private static Certificate @Nullable [] ofClient(SSLSession session) {
        try {
            return session.getPeerCertificates();
        } catch (SSLPeerUnverifiedException none) {
            return null;
        }
    }

    /** A trust manager of a plugin may accept what the JDK cannot parse. Such a client is remembered without its chain. */
    private @Nullable Chain chain(Certificate @Nullable [] certificates) {
        try {
            return certificates == null || certificates.length == 0 ? null : chains.of(certificates);
        } catch (CertificateException unreadable) {
            return null;
        }
    }
}
