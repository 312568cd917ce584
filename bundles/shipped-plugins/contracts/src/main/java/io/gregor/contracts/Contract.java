package io.gregor.contracts;

import com.fasterxml.jackson.databind.JsonNode;
import io.gregor.contracts.format.Budget;
import io.gregor.contracts.format.CompiledSchema;
import io.gregor.contracts.format.Violation;
import io.gregor.contracts.registry.SchemaId;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/** The compiled schemas and rules of a topic. Immutable. */
record Contract(Mode mode, Part key, Part value, List<Rule> rules) {
    /** Takes up to seconds at the first use of a library. Throws an IllegalArgumentException for the user. */
    static Contract of(AbstractConfig settings) {
        List<Rule> rules = new ArrayList<>();
        ContractKeys.rules(settings).forEach(text -> rules.add(new Rule(rules.size() + 1, text)));
        return new Contract(
                ContractKeys.mode(settings),
                Part.of(ContractKeys.KEY, settings, rules),
                Part.of(ContractKeys.VALUE, settings, rules),
                List.copyOf(rules));
    }

    /** The log does not know who has written a record. */
    Contract withoutPrincipal() {
        return new Contract(
                mode,
                key,
                value,
                rules.stream()
                        .filter(rule -> rule.wants(Rule.PRINCIPAL).isNothing())
                        .toList());
    }

    /** What is checked of a record. The buffers are consumed. */
    record Content(
            @Nullable ByteBuffer key, @Nullable ByteBuffer value, Supplier<List<Header>> headers, String principal) {}

    /** Null if the record passes, as a tombstone does. Throws what {@code schemas} throws. */
    @Nullable
    Violation check(Content record, Function<SchemaId, CompiledSchema> schemas, Budget budget) {
        if (record.value() == null) {
            return null;
        }
        try {
            JsonNode keyFields = key.read(record.key(), record.headers(), schemas, budget);
            JsonNode valueFields = value.read(record.value(), record.headers(), schemas, budget);
            if (!rules.isEmpty()) {
                checkRules(record, Rule.valueOf(keyFields), Rule.valueOf(valueFields), budget);
            }
            return null;
        } catch (Violation violation) {
            return violation;
        }
    }

    private void checkRules(Content record, Object keyFields, Object valueFields, Budget budget) {
        for (Rule rule : rules) {
            rule.check(
                    name -> switch (name) {
                        case ContractKeys.KEY -> Optional.of(keyFields);
                        case ContractKeys.VALUE -> Optional.of(valueFields);
                        case Rule.HEADERS -> Optional.of(texts(record.headers().get(), budget));
                        case Rule.PRINCIPAL -> Optional.of(record.principal());
                        default -> Optional.empty();
                    },
                    budget);
        }
    }

    private static Map<String, String> texts(List<Header> headers, Budget budget) {
        Map<String, String> texts = new HashMap<>();
        for (Header header : headers) {
            String text = header.value() == null ? "" : Utils.utf8(header.value());
            budget.spend(1 + text.length() / 64L);
            texts.put(header.key(), text);
        }
        return texts;
    }
}
