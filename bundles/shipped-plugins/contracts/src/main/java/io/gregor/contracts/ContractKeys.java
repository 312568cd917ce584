package io.gregor.contracts;

import io.gregor.contracts.format.Format;
import io.gregor.rules.Words;
import java.util.List;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Importance;

/** A contract as settings of its topic. Immutable. */
final class ContractKeys {
    static final String FILTER = "contracts";
    static final String PREFIX = "filter." + FILTER + ".";
    static final String MODE = PREFIX + "mode";
    static final String RULES = PREFIX + "rules";
    static final String DEAD_LETTER_TOPIC = PREFIX + "dead.letter.topic";
    static final String KEY = "key";
    static final String VALUE = "value";
    static final ConfigDef DEFINITION = define();

    private ContractKeys() {}

    /** The key of {@code format}, {@code schema}, {@code message} or {@code subject} for the records' key or value. */
    static String of(String part, String name) {
        return PREFIX + part + "." + name;
    }

    static Mode mode(AbstractConfig settings) {
        return Words.parse(Mode.class, "mode", settings.getString(MODE));
    }

    static List<String> rules(AbstractConfig settings) {
        return settings.getString(RULES).lines().filter(line -> !line.isBlank()).toList();
    }

    static String deadLetterTopic(String topic, AbstractConfig settings) {
        return settings.getString(DEAD_LETTER_TOPIC).isEmpty()
                ? topic + ".dead-letters"
                : settings.getString(DEAD_LETTER_TOPIC);
    }

    private static ConfigDef define() {
        ConfigDef keys = new ConfigDef()
                .define(
                        MODE,
                        ConfigDef.Type.STRING,
                        "observe",
                        ConfigDef.ValidString.in(Words.all(Mode.class).toArray(String[]::new)),
                        Importance.HIGH,
                        "observe, reject or dead-letter.")
                .define(
                        RULES,
                        ConfigDef.Type.STRING,
                        "",
                        Importance.HIGH,
                        "Expressions in CEL over key, value, headers and principal, one on each line.")
                .define(
                        DEAD_LETTER_TOPIC,
                        ConfigDef.Type.STRING,
                        "",
                        Importance.LOW,
                        "Where bad records go; by default TOPIC.dead-letters.");
        for (String part : List.of(KEY, VALUE)) {
            keys.define(
                            of(part, "format"),
                            ConfigDef.Type.STRING,
                            "json",
                            ConfigDef.ValidString.in(Words.all(Format.class).toArray(String[]::new)),
                            Importance.HIGH,
                            "The language of the schema: json, avro or protobuf.")
                    .define(
                            of(part, "schema"),
                            ConfigDef.Type.STRING,
                            "",
                            Importance.HIGH,
                            "The text of the schema of each " + part + ".")
                    .define(
                            of(part, "message"),
                            ConfigDef.Type.STRING,
                            "",
                            Importance.LOW,
                            "The message in a schema of Protobuf; by default its first.")
                    .define(
                            of(part, "subject"),
                            ConfigDef.Type.STRING,
                            "",
                            Importance.HIGH,
                            "Instead of a schema: the subject in the registry of which each " + part
                                    + " names a version.");
        }
        return keys;
    }
}
