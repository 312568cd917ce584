package io.gregor.contracts;

import io.gregor.api.shell.CommandCall;
import io.gregor.contracts.format.Format;
import io.gregor.rules.TextFile;
import io.gregor.rules.Words;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/** Turns the options of {@code contract:set} and {@code contract:test} into settings. What is not named stays. Immutable. */
final class ContractOptions {
    static final String JSON_SCHEMA =
            "[--json-schema FILE]: a JSON Schema for values, with its absolute path on this node";
    static final String AVRO = "[--avro FILE]: an Avro schema, for values without a schema id";
    static final String PROTOBUF = "[--protobuf FILE]: a Protobuf schema, for values without a schema id";
    static final String MESSAGE = "[--message NAME]: the message type in the Protobuf schema; default: the first";
    static final String SUBJECT =
            "[--subject SUBJECT]: each value must carry the id of a schema of this registry subject, and"
                    + " match it; --subject none removes the schema";
    static final String KEY = "[--key]: applies the schema or subject to the keys instead of the values";
    static final String RULE = "[--rule CEL]...: a condition on key, value, headers and principal that each record must"
            + " meet. The given rules replace all existing ones; --rule none deletes them";

    private static final String NONE = "none";
    private static final Map<String, Format> FILES =
            Map.of("--json-schema", Format.JSON, "--avro", Format.AVRO, "--protobuf", Format.PROTOBUF);

    private ContractOptions() {}

    /** The new values; null deletes a key. */
    static Map<String, @Nullable String> changes(CommandCall call) {
        Map<String, @Nullable String> changes = new TreeMap<>();
        String part = call.has("--key") ? ContractKeys.KEY : ContractKeys.VALUE;
        List<String> sources = Stream.concat(FILES.keySet().stream(), Stream.of("--subject"))
                .filter(call::has)
                .sorted()
                .toList();
        if (sources.size() > 1) {
            throw new IllegalArgumentException(
                    "options=" + sources + " exclude each other; set the keys' schema in a second command, with --key");
        }
        if (!sources.isEmpty()) {
            Stream.of("format", "schema", "message", "subject")
                    .forEach(name -> changes.put(ContractKeys.of(part, name), null));
        }
        FILES.forEach((option, format) -> call.option(option).ifPresent(file -> {
            changes.put(ContractKeys.of(part, "format"), Words.of(format));
            changes.put(
                    ContractKeys.of(part, "schema"),
                    schema(call.file(file), format, call.option("--message").orElse("")));
        }));
        call.option("--subject")
                .filter(subject -> !subject.equals(NONE))
                .ifPresent(subject -> changes.put(ContractKeys.of(part, "subject"), subject));
        call.option("--message").ifPresent(message -> changes.put(ContractKeys.of(part, "message"), message));
        call.option("--mode")
                .ifPresent(mode -> changes.put(ContractKeys.MODE, Words.of(Words.parse(Mode.class, "mode", mode))));
        call.option("--dead-letter-topic").ifPresent(topic -> changes.put(ContractKeys.DEAD_LETTER_TOPIC, topic));
        if (call.has("--rule")) {
            String rules = call.options("--rule").stream()
                    .map(rule -> rule.replaceAll("\\R", " "))
                    .collect(Collectors.joining("\n"));
            changes.put(ContractKeys.RULES, rules.equals(NONE) ? null : rules);
        }
        return changes;
    }

    /** Compiles it here, so that a mistake names the file. Indentation is most of a large schema. */
    private static String schema(Path file, Format format, String message) {
        String text = TextFile.read(file);
        try {
            format.compile(text, Map.of(), message);
        } catch (IllegalArgumentException wrong) {
            throw new IllegalArgumentException("file=" + file + " " + wrong.getMessage(), wrong);
        }
        return Stream.of(text.strip(), text.lines().map(String::strip).collect(Collectors.joining("\n")))
                .filter(form -> Utils.utf8Length(form) <= Short.MAX_VALUE)
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("file=" + file + " must have at most " + Short.MAX_VALUE
                        + " bytes; put it into a registry, and use --subject"));
    }

    /** The contract after the changes. */
    static AbstractConfig applied(Optional<AbstractConfig> stored, Map<String, @Nullable String> changes) {
        Map<String, String> values =
                new HashMap<>(stored.map(AbstractConfig::originalsStrings).orElse(Map.of()));
        changes.forEach((key, value) -> values.compute(key, (same, before) -> value));
        if (values.keySet().stream().noneMatch(key -> key.matches(".*\\.(schema|subject|rules)"))) {
            throw new IllegalArgumentException(
                    "a contract needs --json-schema, --avro, --protobuf, --subject or --rule; contract:unset removes one");
        }
        return new AbstractConfig(ContractKeys.DEFINITION, values, false);
    }
}
