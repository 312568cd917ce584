package io.gregor.contracts;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.gregor.contracts.format.Budget;
import io.gregor.contracts.format.CompiledSchema;
import io.gregor.contracts.format.Format;
import io.gregor.contracts.format.Violation;
import io.gregor.contracts.format.Wanted;
import io.gregor.contracts.registry.SchemaId;
import io.gregor.rules.Words;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/**
 * What a contract demands of the records' keys, or of their values. Immutable.
 *
 * @param schema null if the subject has the schemas, or nothing is demanded
 * @param subject empty without a registry
 */
record Part(String name, @Nullable CompiledSchema schema, String subject, Wanted wanted, boolean isRequired) {
    private static final CompiledSchema TEXT = (bytes, wanted, budget) -> TextNode.valueOf(Utils.utf8(bytes));

    /** Without a schema, rules see a value as JSON. They see a key as text, unless they name a field of it. */
    static Part of(String name, AbstractConfig settings, List<Rule> rules) {
        String text = settings.getString(ContractKeys.of(name, "schema"));
        String subject = settings.getString(ContractKeys.of(name, "subject"));
        Wanted wanted = rules.stream().map(rule -> rule.wants(name)).reduce(Wanted.NOTHING, Wanted::and);
        if (!text.isEmpty() && !subject.isEmpty()) {
            throw new IllegalArgumentException(
                    "the " + name + " has both a schema and subject=" + subject + "; give one");
        }
        if (!text.isEmpty()) {
            return new Part(name, compile(name, settings), "", wanted, true);
        }
        if (!subject.isEmpty() || wanted.isNothing()) {
            return new Part(name, null, subject, wanted, !subject.isEmpty());
        }
        return new Part(
                name,
                name.equals(ContractKeys.KEY) && wanted.fields().isEmpty()
                        ? TEXT
                        : Format.JSON.compile("{}", Map.of(), ""),
                "",
                wanted,
                false);
    }

    /** The untrimmed text has the lines of the user's file. */
    private static CompiledSchema compile(String name, AbstractConfig settings) {
        try {
            return Words.parse(Format.class, "format", settings.getString(ContractKeys.of(name, "format")))
                    .compile(
                            String.valueOf(settings.originals().get(ContractKeys.of(name, "schema"))),
                            Map.of(),
                            settings.getString(ContractKeys.of(name, "message")));
        } catch (IllegalArgumentException wrong) {
            throw new IllegalArgumentException("the schema of the " + name + " is wrong: " + wrong.getMessage(), wrong);
        }
    }

    /** The same for somebody who reads all fields. */
    Part whole() {
        return new Part(name, schema, subject, Wanted.ALL, isRequired);
    }

    /** Consumes the bytes. Throws a {@link Violation}, and what {@code schemas} throws. */
    JsonNode read(
            @Nullable ByteBuffer bytes,
            Supplier<List<Header>> headers,
            Function<SchemaId, CompiledSchema> schemas,
            Budget budget) {
        if (!isRequired && (schema == null || bytes == null)) {
            return NullNode.instance;
        }
        try {
            if (bytes == null) {
                throw new Violation("", "required");
            }
            CompiledSchema chosen = schema == null ? claimed(bytes, headers.get(), schemas) : schema;
            return read(chosen, Utils.toArray(bytes), budget);
        } catch (Violation violation) {
            throw violation.in(name);
        }
    }

    /** A library's failure on one record would have its producer retry for ever. */
    private JsonNode read(CompiledSchema chosen, byte[] bytes, Budget budget) {
        try {
            return chosen.read(bytes, wanted, budget);
        } catch (Violation violation) {
            throw violation;
        } catch (RuntimeException | StackOverflowError fault) {
            budget.spend(Budget.FAULT_STEPS);
            throw new Violation(
                    "", "limit: cannot be checked, " + fault.getClass().getSimpleName());
        }
    }

    /** As in the deserializers, a header comes before the start of the payload. */
    private CompiledSchema claimed(
            ByteBuffer payload, List<Header> headers, Function<SchemaId, CompiledSchema> schemas) {
        ByteBuffer claim = payload;
        for (Header header : headers) {
            if (header.key().equals("__" + name + "_schema_id")) {
                claim = header.value() == null ? payload : ByteBuffer.wrap(header.value());
            }
        }
        return schemas.apply(SchemaId.read(subject, claim)).select(claim);
    }
}
