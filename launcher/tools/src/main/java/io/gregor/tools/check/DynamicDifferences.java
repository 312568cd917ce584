package io.gregor.tools.check;

import io.gregor.internal.node.NodeConfig;
import io.gregor.node.internal.config.ConfigParser;
import io.gregor.node.internal.config.KnownKeys;
import io.gregor.node.internal.config.Settings;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.image.MetadataImage;

/** What Gregor makes of the dynamic broker configs that Kafka has stored. Owned by the main thread. */
final class DynamicDifferences {
    private static final String DELETE = "delete it with kafka-configs.sh --alter --delete-config";
    private static final int LEAST_SASL_FRAME_BYTES = 256;

    private final Map<String, String> values = new TreeMap<>();
    private final Settings file;
    private final Settings merged;
    private final NodeConfig config;
    private final Findings findings;

    DynamicDifferences(MetadataImage image, Settings file, NodeConfig config, Findings findings) {
        Map<String, String> ofCluster = stored(image, "");
        Map<String, String> ofNode = stored(image, String.valueOf(config.nodeId()));
        values.putAll(ofCluster);
        values.putAll(ofNode);
        this.file = file;
        this.merged = file.under(ofCluster, "dynamic default config").under(ofNode, "dynamic broker config");
        this.config = config;
        this.findings = findings;
        findings.hide(merged.secrets());
    }

    private static Map<String, String> stored(MetadataImage image, String name) {
        return image.configs().configMapForResource(new ConfigResource(ConfigResource.Type.BROKER, name));
    }

    /** Returns the configuration with the dynamic values that Gregor can read. */
    NodeConfig find(NamedPlugins plugins) {
        values.keySet().removeIf(key -> !merged.isSet(key));
        values.keySet().removeAll(plugins.check(values, merged));
        values.forEach(this::meaning);
        values.keySet().removeIf(key -> key.startsWith("config.providers"));
        while (!values.isEmpty()) {
            try {
                Settings provided = file.under(values, "dynamic config").provided();
                findings.hide(provided.secrets());
                NodeConfig current = ConfigParser.readAgain(provided, config.home());
                findings.fine("dynamic configs are valid: " + Findings.some(values.keySet()));
                return current;
            } catch (RuntimeException refusal) {
                notApplied(findings.reason(refusal));
                if (!values.keySet()
                        .removeIf(key -> String.valueOf(refusal.getMessage()).startsWith(key + "="))) {
                    findings.unchecked("the other dynamic configs", "correct the one above, and check again");
                    break;
                }
            }
        }
        return config;
    }

    void notApplied(String reason) {
        findings.differs("a dynamic config is not applied: " + reason, "correct it, or " + DELETE);
    }

    private void meaning(String key, String value) {
        if (!KnownKeys.isKnown(key)) {
            return;
        }
        if (key.matches("(ssl|sasl)\\..*|principal\\.builder\\.class")) {
            findings.differs(
                    merged.describe(key, "applies to all listeners; Kafka's running listeners ignore it"),
                    "if it is not meant to, " + DELETE);
        } else if (key.startsWith("config.providers.")) {
            findings.differs(
                    key + " is a dynamic config, which Gregor does not take for a provider",
                    "write it into the file, and " + DELETE);
        } else if (key.equals("log.flush.interval.ms") && value.strip().startsWith("-")) {
            findings.differs(
                    merged.describe(key, "means that logs are never flushed by time"),
                    "if it is not meant to, " + DELETE);
        } else if (key.endsWith(".sasl.server.max.receive.size")) {
            findings.differs(
                    merged.describe(
                            key,
                            "applies from " + LEAST_SASL_FRAME_BYTES
                                    + " bytes up; Kafka's running listener ignores it"),
                    "if it is not meant to, " + DELETE);
        }
    }
}
