package io.gregor.plugins.internal.named;

import io.gregor.internal.resident.plugins.PluginsState.PluginCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.apache.kafka.common.config.SaslConfigs;
import org.apache.kafka.common.utils.Utils;

/** A class outside of Kafka's libraries, and the key that names it. Immutable. */
public record ConfiguredClass(String key, String className) {
    private static final String CLASS = "(?<![\\w$])([\\w$]++(?:\\.[\\w$]++)++)";
    private static final Pattern NAMES_CLASSES =
            Pattern.compile(".*\\.(class|class\\.name|assignors|reporters)|security\\.providers");
    private static final Pattern IN_LIST = Pattern.compile(CLASS);
    private static final Pattern LOGIN_MODULE = Pattern.compile("^\\s*" + CLASS);

    /** When the node turns to the class of a new version. The first whose keys match applies. */
    public enum Replacement {
        LIVE(
                "replaced live",
                "(authorizer|create\\.topic\\.policy|alter\\.config\\.policy)\\.class\\.name"
                        + "|(replica\\.selector|client\\.quota\\.callback)\\.class|(metric|kafka\\.metrics)\\.reporters"),
        FOR_NEW_CONNECTIONS(
                "replaced live for new connections",
                "(listener\\.name\\..*)?(principal\\.builder|sasl\\.server\\.callback\\.handler)\\.class"),
        FOR_LISTENERS(
                "replaced live in listeners, and at a restart for the node's own connections",
                "(listener\\.name\\..*)?(ssl\\.engine\\.factory|sasl\\.login(\\.callback\\.handler)?)\\.class"),
        AT_NEXT_READ("replaced when the configuration is next read", "config\\.providers\\..*"),
        AT_RESTART(
                "not replaced live: a new version needs a restart",
                "(remote|rsm|rlmm|group|security|listener|sasl)\\..*"),
        WITH_ITS_READER("replaced with the class that reads this key", ".*");

        private final String text;

        @SuppressWarnings("ImmutableEnumChecker")
        private final Pattern keys;

        Replacement(String text, String keys) {
            this.text = text;
            this.keys = Pattern.compile(keys);
        }
    }

    /** The classes that these settings name, sorted by key. */
    public static List<ConfiguredClass> in(Map<String, ?> values) {
        List<ConfiguredClass> all = new ArrayList<>();
        new TreeMap<>(values).forEach((key, value) -> {
            boolean isJaas = key.endsWith(SaslConfigs.SASL_JAAS_CONFIG);
            if (isJaas || NAMES_CLASSES.matcher(key).matches()) {
                (isJaas ? LOGIN_MODULE : IN_LIST)
                        .matcher(String.valueOf(value))
                        .results()
                        .map(found -> found.group(1))
                        .filter(name -> Utils.class.getClassLoader().getResource(PluginCode.entry(name)) == null)
                        .forEach(name -> all.add(new ConfiguredClass(key, name)));
            }
        });
        return all;
    }

    public Replacement replacement() {
        for (Replacement one : Replacement.values()) {
            if (one.keys.matcher(key).matches()) {
                return one;
            }
        }
        return Replacement.WITH_ITS_READER;
    }

    /** For {@code plugin:show}. */
    public String line() {
        return this + " (" + replacement().text + ")";
    }

    @Override
    public String toString() {
        return key + "=" + className;
    }
}
