package io.gregor.internal.node;

import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.server.config.AbstractKafkaConfig;
import org.apache.kafka.server.config.QuotaConfig;
import org.jspecify.annotations.Nullable;

/**
 * Decides which settings are secret, for all code that shows or logs settings. A known key is secret if its type is
 * PASSWORD, also with a listener or SASL mechanism prefix. An unknown key is secret if its name suggests so. Immutable.
 * Any thread may call it.
 */
public final class SecretKeys {
    /** The placeholder for a secret value. */
    public static final String HIDDEN = "[hidden]";

    private static final Map<String, ConfigDef.ConfigKey> KNOWN =
            GregorConfigs.addTo(new ConfigDef(AbstractKafkaConfig.CONFIG_DEF)).configKeys();
    private static final Pattern OF_LISTENER = Pattern.compile("listener\\.name\\.[^.]+\\.(.+)");
    private static final Pattern OF_MECHANISM = Pattern.compile("[^.]+\\.(.+)");
    private static final Pattern SOUNDS_SECRET =
            Pattern.compile("password|passphrase|secret|token|jaas|credential|keystore\\.key|private\\.?key");

    private SecretKeys() {}

    /** Whether the value of this key must be hidden. */
    public static boolean isSecret(String key) {
        ConfigDef.ConfigKey known = definition(key);
        return known == null
                ? SOUNDS_SECRET.matcher(key.toLowerCase(Locale.ROOT)).find()
                : known.type == ConfigDef.Type.PASSWORD;
    }

    /** Whether Kafka or Gregor defines this key, and not as a secret. */
    public static boolean isKnownAsPublic(String key) {
        return !isSecret(key)
                && (definition(key) != null
                        || QuotaConfig.brokerQuotaConfigs().names().contains(key));
    }

    private static ConfigDef.@Nullable ConfigKey definition(String key) {
        ConfigDef.ConfigKey known = KNOWN.get(key);
        Matcher ofListener = OF_LISTENER.matcher(key);
        if (known == null && ofListener.matches()) {
            String bare = ofListener.group(1);
            Matcher ofMechanism = OF_MECHANISM.matcher(bare);
            known = KNOWN.get(bare);
            if (known == null && ofMechanism.matches()) {
                known = KNOWN.get(ofMechanism.group(1));
            }
        }
        return known;
    }
}
