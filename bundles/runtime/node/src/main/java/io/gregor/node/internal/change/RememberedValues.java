package io.gregor.node.internal.change;

import io.gregor.internal.node.NodeConfig;
import io.gregor.internal.node.Role;
import io.gregor.node.internal.config.PrivateProperties;
import io.gregor.shared.keys.GregorConfigs;
import io.gregor.shared.keys.ListenerLayoutKeys;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.common.Endpoint;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.common.utils.Utils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A copy of the dynamic values without which a starting node could not reach the quorum, and so could not read them from
 * the metadata log, or would open a controller listener with less security. Its file exists only while dynamic values
 * change a controller listener of the static configuration. It lies beside the metadata log, which holds the same
 * secrets. Owned by the reconfiguration thread.
 */
final class RememberedValues {
    static final String FILE_NAME = "controller-listener.properties";

    private static final Logger LOGGER = LoggerFactory.getLogger(RememberedValues.class);
    private static final String OF_CLUSTER = "cluster.";
    private static final String OF_NODE = "node.";

    /** The keys of all listeners, since they are only valid together. */
    private static final Pattern KEYS = Pattern.compile(
            "(advertised\\.)?listeners|(listener|ssl|sasl)\\..*|(controller|inter\\.broker)\\.listener\\.names?"
                    + "|security\\.inter\\.broker\\.protocol|principal\\.builder\\.class|config\\.providers.*");

    private final NodeConfig start;
    private final Path file;
    private StoredValues values = StoredValues.NONE;

    /** Reads the file. Without a readable one, the node starts with its static configuration. */
    RememberedValues(NodeConfig start) {
        this.start = start;
        file = start.metadataLogDir().resolve(FILE_NAME);
        if (Files.exists(file)) {
            try {
                Map<String, String> lines = Utils.propsToStringMap(Utils.loadProps(file.toString()));
                values = new StoredValues(
                        Utils.entriesWithPrefix(lines, OF_CLUSTER), Utils.entriesWithPrefix(lines, OF_NODE));
                LOGGER.info("the node reaches the quorum with dynamic values: file={} keys={}", file, values.keys());
            } catch (IOException | IllegalArgumentException fault) {
                LOGGER.warn(
                        "the controller listener's dynamic values cannot be read: file={} reason={}",
                        file,
                        fault.toString());
            }
        }
    }

    StoredValues values() {
        return values;
    }

    /** Writes or deletes the file if these values in effect call for it. The next call repeats a failed attempt. */
    void update(StoredValues applied, NodeConfig current) {
        List<String> keys = applied.keys().stream()
                .filter(KEYS.asMatchPredicate().or(ListenerLayoutKeys::contain))
                .toList();
        boolean isNeeded =
                keys.stream().anyMatch(this::isSecurity) || !endpoints(current).equals(endpoints(start));
        StoredValues next = isNeeded ? StoredValues.NONE.withKeysFrom(keys, applied) : StoredValues.NONE;
        if (next.equals(values)) {
            return;
        }
        try {
            if (isNeeded) {
                write(next);
            } else {
                Files.deleteIfExists(file);
            }
            values = next;
        } catch (IOException fault) {
            LOGGER.error(
                    "the controller listener's dynamic values cannot be saved for the next start: file={}",
                    file,
                    fault);
        }
    }

    private boolean isSecurity(String key) {
        return start.controllerListeners().stream().anyMatch(listener -> isSecurityOf(listener, key));
    }

    private boolean isSecurityOf(ListenerName listener, String key) {
        if (key.startsWith(ListenerLayoutKeys.ofCluster(listener.value(), ""))) {
            return true;
        }
        String prefix = listener.configPrefix();
        if (start.values().effectiveListenerSecurityProtocolMap().get(listener) != SecurityProtocol.PLAINTEXT) {
            return Stream.of(prefix, "ssl.", "sasl.").anyMatch(key::startsWith);
        }
        return key.equals(prefix + GregorConfigs.CHANNEL_LAYER_CONFIG)
                || key.equals(prefix + GregorConfigs.AUTHENTICATOR_CONFIG);
    }

    private List<Endpoint> endpoints(NodeConfig config) {
        return Stream.concat(
                        config.listeners(Role.CONTROLLER).stream(),
                        config.advertisedListeners(Role.CONTROLLER).stream())
                .filter(endpoint -> start.controllerListeners().contains(ListenerName.normalised(endpoint.listener())))
                .toList();
    }

    private void write(StoredValues next) throws IOException {
        Map<String, String> lines = new TreeMap<>();
        next.cluster().forEach((key, value) -> lines.put(OF_CLUSTER + key, value));
        next.node().forEach((key, value) -> lines.put(OF_NODE + key, value));
        PrivateProperties.write(
                file, lines, "A copy of dynamic values. Written by Gregor; see docs/operate/controllers.md.");
    }
}
