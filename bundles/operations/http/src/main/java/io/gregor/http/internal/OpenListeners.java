package io.gregor.http.internal;

import static io.gregor.shared.keys.GregorConfigs.HTTP_LISTENERS_CONFIG;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.gregor.internal.change.ConfigChange;
import io.gregor.internal.change.NodeReconfigurable;
import io.gregor.internal.change.PreparedChange;
import io.gregor.internal.node.NodeConfig;
import io.gregor.shared.keys.HttpAddresses;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.URI;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.apache.kafka.common.config.ConfigException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the listeners open that the settings name. One that cannot be opened is refused in a change, and only logged at
 * the start. Shared: any thread; the lock orders opening and closing.
 */
public final class OpenListeners implements NodeReconfigurable, AutoCloseable {
    private static final Logger LOGGER = LoggerFactory.getLogger(OpenListeners.class);

    private final Routes routes;
    private final CertificateBean bean = new CertificateBean(
            () -> servedCertificate().map(ServerCertificate::rows).orElse(List.of()));

    /** By the configured address. */
    @GuardedBy("this")
    private final Map<URI, HttpListener> open = new LinkedHashMap<>();

    @GuardedBy("this")
    private boolean isClosed;

    private volatile List<URI> addresses = List.of();
    private volatile @Nullable ServerCertificate certificate;

    public OpenListeners(Routes routes) {
        this.routes = routes;
    }

    /** The bound addresses. */
    public List<URI> addresses() {
        return addresses;
    }

    /** Empty unless an https listener is open. */
    Optional<ServerCertificate> servedCertificate() {
        return Optional.ofNullable(certificate).filter(any -> addresses.stream().anyMatch(OpenListeners::isSecure));
    }

    /** Closes the listeners that the settings no longer name, and opens the missing ones. */
    public synchronized void follow(NodeConfig config) {
        List<URI> wanted = isClosed ? List.of() : configured(config);
        for (URI address : List.copyOf(open.keySet())) {
            if (!wanted.contains(address)) {
                Objects.requireNonNull(open.remove(address)).close();
            }
        }
        for (URI address : wanted) {
            try {
                if (!open.containsKey(address)) {
                    HttpListener listener = open(address, config);
                    open.put(address, listener);
                    LOGGER.info("HTTP listener open: address={}", listener.address());
                }
            } catch (IOException | ConfigException fault) {
                LOGGER.warn("{}; the node runs without this listener", refusal(address, fault));
            }
        }
        addresses = open.values().stream().map(HttpListener::address).toList();
        if (servedCertificate().isPresent()) {
            bean.show(config);
        } else {
            bean.hide();
        }
    }

    private HttpListener open(URI address, NodeConfig config) throws IOException {
        if (!isSecure(address)) {
            return HttpListener.open(address, routes, null);
        }
        if (certificate == null) {
            certificate = new ServerCertificate(config);
        }
        return HttpListener.open(
                address, routes, () -> Objects.requireNonNull(certificate).engine());
    }

    @Override
    public boolean owns(String key) {
        return key.equals(HTTP_LISTENERS_CONFIG) || key.startsWith(ServerCertificate.PREFIX + "ssl.");
    }

    /** Only tries the new ports, because the JDK's server cannot hold a port without serving it. */
    @Override
    public PreparedChange prepare(ConfigChange change) {
        List<URI> before = configured(change.before());
        List<URI> after = configured(change.after());
        ServerCertificate next = null;
        for (URI address : after) {
            try {
                if (!before.contains(address)) {
                    tryPort(address, after);
                }
                if (next == null && isSecure(address)) {
                    next = new ServerCertificate(change.after());
                }
            } catch (IOException | ConfigException fault) {
                throw new ConfigException(refusal(address, fault));
            }
        }
        ServerCertificate prepared = next;
        return PreparedChange.of(() -> {
            certificate = prepared == null ? certificate : prepared;
            follow(change.after());
        });
    }

    /** If a leaving listener still has the port, only the host can be tried. */
    private synchronized void tryPort(URI address, List<URI> after) throws IOException {
        boolean isHandedOver = open.entrySet().stream()
                .anyMatch(one -> !after.contains(one.getKey())
                        && one.getValue().address().getPort() == address.getPort());
        try (ServerSocket trial = new ServerSocket()) {
            trial.bind(HttpListener.resolve(address.getHost(), isHandedOver ? 0 : address.getPort()));
        }
    }

    private static String refusal(URI address, Exception fault) {
        return HTTP_LISTENERS_CONFIG + "=" + address + " cannot be opened: " + fault.getMessage()
                + (fault instanceof IOException ? ", choose another address" : "");
    }

    private static List<URI> configured(NodeConfig config) {
        return HttpAddresses.parse(config.values().getList(HTTP_LISTENERS_CONFIG));
    }

    private static boolean isSecure(URI address) {
        return address.getScheme().equals("https");
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        addresses = List.of();
        open.values().forEach(HttpListener::close);
        open.clear();
        bean.hide();
    }
}
