package io.gregor.transport.internal.listener;

import io.gregor.internal.node.NodeConfig;
import io.gregor.internal.node.Role;
import io.gregor.shared.disk.SmallFiles;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.kafka.common.Endpoint;
import org.apache.kafka.common.utils.Utils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Remembers the port that each listener with port 0 has got, so that its clients find it again after a restart or an undo.
 * The ports are in a file of the home, because one stored address serves all brokers. Shared: any thread; listeners change
 * on one thread at a time.
 */
final class PickedPorts {
    private static final Logger LOGGER = LoggerFactory.getLogger(PickedPorts.class);
    private static final int MAX_PORT = 65_535;

    private final Path file;

    PickedPorts(Path home, Role role) {
        this.file = home.resolve("ports-" + role.property() + ".properties");
    }

    /** Binds a listener. For port 0, it first tries the listener's last port, unless the configuration gives that to another. */
    <T> T bind(Endpoint wanted, NodeConfig config, Function<Endpoint, T> binder) {
        Integer last = wanted.port() == 0 ? read().get(wanted.listener()) : null;
        if (last != null && !isConfigured(last, config)) {
            try {
                return binder.apply(new Endpoint(wanted.listener(), wanted.securityProtocol(), wanted.host(), last));
            } catch (CannotBindException taken) {
                LOGGER.debug("the last port is not free: listener={} port={}", wanted.listener(), last, taken);
            }
        }
        return binder.apply(wanted);
    }

    private static boolean isConfigured(int port, NodeConfig config) {
        return Stream.of(Role.values())
                .flatMap(role -> config.listeners(role).stream())
                .anyMatch(endpoint -> endpoint.port() == port);
    }

    /** Notes the port of a listener that is in effect. Without the file, it only loses its port at the next start. */
    void remember(Endpoint configured, int port) {
        if (configured.port() != 0) {
            return;
        }
        Map<String, Integer> ports = read();
        Integer last = ports.remove(configured.listener());
        if (last != null && last == port) {
            return;
        }
        if (last != null) {
            LOGGER.warn(
                    "listener has another port, because its last one is taken: listener={} port={} lastPort={}",
                    configured.listener(),
                    port,
                    last);
        }
        ports.values().remove(port);
        ports.put(configured.listener(), port);
        try {
            write(ports);
        } catch (IOException fault) {
            LOGGER.warn("the port cannot be saved for the next start: file={} reason={}", file, fault.toString());
        }
    }

    private Map<String, Integer> read() {
        Map<String, Integer> ports = new TreeMap<>();
        try {
            if (Files.exists(file)) {
                Utils.propsToStringMap(Utils.loadProps(file.toString()))
                        .forEach((listener, port) -> ports.put(listener, Integer.valueOf(port)));
            }
        } catch (IOException | IllegalArgumentException fault) {
            LOGGER.warn("the last ports cannot be read: file={} reason={}", file, fault.toString());
        }
        ports.values().removeIf(port -> port < 1 || port > MAX_PORT);
        return ports;
    }

    private void write(Map<String, Integer> ports) throws IOException {
        Map<String, String> lines = new TreeMap<>();
        ports.forEach((listener, port) -> lines.put(listener, port.toString()));
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        Utils.mkProperties(lines).store(bytes, "The ports of the listeners that have port 0. Written by Gregor.");
        SmallFiles.replacePrivate(file, bytes.toByteArray());
    }
}
