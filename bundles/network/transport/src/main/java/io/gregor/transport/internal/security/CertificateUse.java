package io.gregor.transport.internal.security;

import io.gregor.internal.node.NodeConfig;
import io.gregor.internal.node.Role;
import io.gregor.internal.security.PresentedCertificates;
import io.gregor.shared.network.TrustedProxies;
import io.gregor.shared.tls.HostNames;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.Endpoint;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/**
 * The certificates of a listener under one configuration. Judges a proposal by what it makes worse, so that a fault which is
 * in effect blocks no other change. Immutable.
 *
 * @param presented null if the listener has no TLS layer of the node
 */
public record CertificateUse(
        NodeConfig config, String listener, @Nullable PresentedCertificates presented) {

    /** Takes the certificates of these channels, which a listener that waits may lack. */
    public static CertificateUse of(NodeConfig config, String listener, @Nullable ListenerChannels channels) {
        return new CertificateUse(
                config,
                listener,
                channels != null && channels.layer().part() instanceof PresentedCertificates tls ? tls : null);
    }

    /**
     * Returns the warnings about a change to this use.
     *
     * @throws ConfigException if the brokers, or all clients, would reject this broker's new certificate
     */
    public List<String> judge(CertificateUse before, Instant now) {
        Optional<String> flaw =
                presented == null || certificates().equals(before.certificates()) ? Optional.empty() : presented.flaw();
        if (flaw.isPresent()) {
            throw new ConfigException(
                    "no client can accept the key store of listener=" + listener + ", because " + flaw.get());
        }
        List<String> warnings = new ArrayList<>();
        Optional<String> host = uncoveredHost();
        if (host.isPresent()) {
            String fault = "listener=" + listener + " is advertised with host=" + host.get()
                    + ", which its certificate does not name";
            if (cutsBrokersOff() && !before.cutsBrokersOff()) {
                throw new ConfigException(
                        (isOfControllers() ? "the controllers' " : "the inter-broker ") + fault
                                + ", so the brokers would reject it: use a certificate with that name, or advertise a name that it has");
            }
            if (!host.equals(before.uncoveredHost())) {
                warnings.add(fault + "; clients that verify host names reject it");
            }
        }
        certificates().stream()
                .filter(one -> !before.certificates().contains(one))
                .flatMap(one -> invalidity(one, now).stream())
                .findFirst()
                .ifPresent(reason -> warnings.add("a certificate in the key store of listener=" + listener + " "
                        + reason + ", and clients reject it"));
        differences().stream()
                .filter(one -> !before.differences().contains(one))
                .forEach(one -> warnings.add("listener=" + listener + ": " + one));
        return warnings;
    }

    private List<String> differences() {
        return presented == null ? List.of() : presented.differences();
    }

    private static Optional<String> invalidity(X509Certificate certificate, Instant now) {
        Instant from = certificate.getNotBefore().toInstant();
        Instant until = certificate.getNotAfter().toInstant();
        if (now.isAfter(until)) {
            return Optional.of("has expired at " + until);
        }
        return now.isBefore(from) ? Optional.of("is not valid before " + from) : Optional.empty();
    }

    private List<X509Certificate> certificates() {
        return presented == null ? List.of() : presented.certificates();
    }

    /** Returns the host that this node advertises for the listener, if no certificate names it. */
    private Optional<String> uncoveredHost() {
        List<X509Certificate> all = certificates();
        return config.advertisedListeners(isOfControllers() ? Role.CONTROLLER : Role.BROKER).stream()
                .filter(one -> one.listener().equals(listener) && !Utils.isBlank(one.host()))
                .map(Endpoint::host)
                .filter(host -> !all.isEmpty() && all.stream().noneMatch(one -> HostNames.fit(one, host)))
                .findFirst();
    }

    /** That is certain only without a load balancer, which may present a certificate of its own. */
    private boolean cutsBrokersOff() {
        return presented != null
                && presented.verifiesHostNames()
                && uncoveredHost().isPresent()
                && (isOfControllers()
                        || (config.interBrokerListener().value().equals(listener)
                                && TrustedProxies.isReachedDirectly(config)));
    }

    private boolean isOfControllers() {
        return config.controllerListeners().getFirst().value().equals(listener);
    }
}
