package io.gregor.security.tls.internal;

import io.gregor.internal.login.Chain;
import io.gregor.internal.login.LockOut;
import io.gregor.internal.login.Login;
import io.gregor.internal.login.LoginJudge;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLParameters;
import org.jspecify.annotations.Nullable;

/** Judges whether a client's TLS handshake would succeed with one set of stores. Shared: any thread. */
final class HandshakeJudge implements LoginJudge {
    private final Stores stores;
    private final SSLParameters terms;
    private final String request;
    private final ServerTrust server;

    /** Made at its first use, because without a trust store it reads that of the JDK. */
    private volatile @Nullable ClientTrust clients;

    HandshakeJudge(Stores stores) {
        this.stores = stores;
        this.terms = stores.engines().createServerSslEngine("", 0).getSSLParameters();
        this.request = terms.getNeedClientAuth() || terms.getWantClientAuth() ? request(stores) : "";
        this.server = new ServerTrust(stores.ownChains());
    }

    String certificateRequest() {
        return request;
    }

    /** A request lists the trusted authorities and the engine's kinds of key, and a client sends only a certificate that fits. */
    private static String request(Stores stores) {
        List<String> authorities = stores.of(StoreKind.TRUST).stream()
                .map(StoredCertificate::subject)
                .distinct()
                .sorted()
                .toList();
        return Integer.toHexString(authorities.hashCode()) + (stores.isBoringSsl() ? "b" : "j");
    }

    @Override
    public Optional<LockOut> judge(Login login, long nowMs) {
        Login.Tls tls = login.tls();
        if (tls == null) {
            return Optional.empty();
        }
        Chain accepted = tls.serverChain();
        boolean mayVerify = login.client().node().isEmpty() || stores.verifiesHostNames();
        return LockOut.worst(List.of(
                ofCertificate(tls, nowMs),
                accepted == null || !mayVerify ? Optional.empty() : server.judge(accepted, tls.serverName(), nowMs),
                ofTerms(tls)));
    }

    @Override
    public boolean distrustsItself() {
        return clients().rejectsOwn();
    }

    /**
     * A client without a certificate may have one that it was not asked for. Where certificates are optional, a client may
     * leave out one that the listener would reject, and get in without it.
     */
    private Optional<LockOut> ofCertificate(Login.Tls tls, long nowMs) {
        Chain chain = tls.chain();
        if (chain == null) {
            return terms.getNeedClientAuth()
                    ? Optional.of(new LockOut(
                            "it requires a client certificate", tls.request().equals(request)))
                    : Optional.empty();
        }
        return !request.isEmpty()
                ? clients()
                        .rejection(chain, tls.version(), nowMs)
                        .map(cause -> new LockOut(cause, terms.getNeedClientAuth()))
                : Optional.empty();
    }

    private Optional<LockOut> ofTerms(Login.Tls tls) {
        if (!List.of(terms.getProtocols()).contains(tls.version())) {
            return LockOut.possible("it does not offer " + tls.version());
        }
        return List.of(terms.getCipherSuites()).contains(tls.cipher())
                ? Optional.empty()
                : LockOut.possible("it does not offer the cipher suite " + tls.cipher());
    }

    private ClientTrust clients() {
        ClientTrust known = clients;
        if (known == null) {
            known = new ClientTrust(stores);
            clients = known;
        }
        return known;
    }
}
