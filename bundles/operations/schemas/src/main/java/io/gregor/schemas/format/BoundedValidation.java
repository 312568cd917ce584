package io.gregor.schemas.format;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BigIntegerNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.DecimalNode;
import com.fasterxml.jackson.databind.node.TextNode;
import com.networknt.schema.Error;
import com.networknt.schema.ExecutionConfig;
import com.networknt.schema.ExecutionContext;
import com.networknt.schema.FailFastAssertionException;
import com.networknt.schema.MessageSourceError;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaContext;
import com.networknt.schema.SchemaLocation;
import com.networknt.schema.dialect.Dialect;
import com.networknt.schema.format.Format;
import com.networknt.schema.keyword.FormatValidator;
import com.networknt.schema.keyword.Keyword;
import com.networknt.schema.keyword.KeywordValidator;
import com.networknt.schema.path.NodePath;
import com.networknt.schema.vocabulary.Vocabularies;
import com.networknt.schema.vocabulary.Vocabulary;
import java.math.BigInteger;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * One run of the library for JSON Schema, within a {@link Budget}. Each keyword is a step. Patterns pay for the characters
 * that they read, and what may take quadratic time pays for that in advance. Owned by the calling thread.
 */
final class BoundedValidation extends ExecutionContext {
    private static final ExecutionConfig CONFIG =
            ExecutionConfig.builder().locale(Locale.ROOT).failFast(true).build();

    /** The library passes nothing to a pattern.  */
    private static final ScopedValue<Budget> RUNNING = ScopedValue.newInstance();

    private static final int ERROR_STEPS = 20;

    /** The formats whose check takes linear time. */
    private static final Set<String> LINEAR = Set.of("uri", "uri-reference", "iri", "iri-reference", "email");

    private final Budget budget;

    private BoundedValidation(Budget budget) {
        super(CONFIG);
        this.budget = budget;
    }

    /** The first error; null if the value is valid. */
    static @Nullable Error run(Schema schema, JsonNode value, Budget budget) {
        BoundedValidation run = new BoundedValidation(budget);

        try {
            ScopedValue.where(RUNNING, budget).run(() -> schema.validate(run, value));
            return run.getErrors().isEmpty() ? null : run.getErrors().get(0);
        } catch (FailFastAssertionException invalid) {
            return invalid.getError();
        }
    }

    @Override
    public void evaluationPathAddLast(String element) {
        budget.spend(1);
        super.evaluationPathAddLast(element);
    }

    @Override
    public void addError(Error error) {
        budget.spend(ERROR_STEPS);
        super.addError(error);
    }

    static Budget running() {
        return RUNNING.isBound() ? RUNNING.get() : new Budget();
    }

    static Dialect bounded(Dialect dialect) {
        return Dialect.builder(dialect)
                .formats(all -> all.replaceAll(
                        (name, format) -> new PaidFormat(name.equals("email") ? new EmailFormat() : format)))
                .keywords(all -> all.replaceAll((name, keyword) -> paid(keyword)))
                .vocabularyRegistry(id -> Optional.ofNullable(Vocabularies.getVocabulary(id))
                        .map(free -> new Vocabulary(
                                id,
                                free.getKeywords().stream()
                                        .map(BoundedValidation::paid)
                                        .toArray(Keyword[]::new)))
                        .orElse(null))
                .build();
    }

    private static Keyword paid(Keyword keyword) {
        return switch (keyword.getValue()) {
            case "uniqueItems" -> new Prepared(keyword, BoundedValidation::payForItems);
            case "minimum", "maximum", "exclusiveMinimum", "exclusiveMaximum" ->
                new Prepared(keyword, BoundedValidation::whole);
            case "multipleOf" -> new Prepared(keyword, BoundedValidation::exact);
            default -> keyword;
        };
    }

    /** A producer can choose items with one hash code. */
    private static JsonNode payForItems(JsonNode list) {
        Budget budget = running();
        Map<Integer, Long> alike = new HashMap<>();
        list.forEach(item -> budget.spend(alike.merge(item.hashCode(), 1L, Long::sum)));
        return list;
    }

    /** For the type integer, the library would convert a number such as 1E22 to a long before it compares. */
    private static JsonNode whole(JsonNode value) {
        double number = value.doubleValue();
        if (!value.isFloatingPointNumber() || Math.abs(number) < Long.MAX_VALUE * 1.0) {
            return value;
        }
        // The digits of 1E999999999 would fill the heap.
        return BigIntegerNode.valueOf(
                Double.isFinite(number)
                        ? value.bigIntegerValue()
                        : BigInteger.valueOf(number > 0 ? 1 : -1).shiftLeft(Double.MAX_EXPONENT + 1));
    }

    /** The library would divide a large integer as a double. */
    private static JsonNode exact(JsonNode value) {
        return value.isIntegralNumber() ? DecimalNode.valueOf(value.decimalValue()) : value;
    }

    private static final class EmailFormat implements Format {
        @Override
        public String getName() {
            return "email";
        }

        @Override
        public String getMessageKey() {
            return "format.email";
        }

        @Override
        public boolean matches(ExecutionContext run, String value) {
            return Emails.isOne(value);
        }
    }

    private record PaidFormat(Format format) implements Format {
        @Override
        public String getName() {
            return format.getName();
        }

        @Override
        public String getMessageKey() {
            return format.getMessageKey();
        }

        @Override
        public void validate(
                ExecutionContext run,
                SchemaContext schema,
                JsonNode value,
                JsonNode root,
                NodePath place,
                boolean asserts,
                Supplier<MessageSourceError.Builder> error,
                FormatValidator validator) {
            long length = value.asText().length();
            running().spend(LINEAR.contains(getName()) ? length : length * length / 256);
            format.validate(run, schema, withKnownOffset(value), root, place, asserts, error, validator);
        }

        /** RFC 3339 writes a time in UTC whose local offset is unknown with -00:00, which the library refuses. */
        private JsonNode withKnownOffset(JsonNode value) {
            return (getName().equals("date-time") || getName().equals("time"))
                            && value.asText().endsWith("-00:00")
                    ? TextNode.valueOf(value.asText().replace("-00:00", "+00:00"))
                    : value;
        }
    }

    /** A keyword whose value first passes a function. */
    private record Prepared(Keyword keyword, UnaryOperator<JsonNode> before) implements Keyword {
        @Override
        public String getValue() {
            return keyword.getValue();
        }

        @Override
        public KeywordValidator newValidator(
                SchemaLocation location, JsonNode node, Schema parent, SchemaContext context) throws Exception {
            KeywordValidator free = keyword.newValidator(location, node, parent, context);
            return node.equals(BooleanNode.FALSE)
                    ? free
                    : new KeywordValidator() {
                        @Override
                        public void validate(ExecutionContext run, JsonNode value, JsonNode root, NodePath place) {
                            free.validate(run, before.apply(value), root, place);
                        }

                        @Override
                        public String getKeyword() {
                            return free.getKeyword();
                        }

                        @Override
                        public SchemaLocation getSchemaLocation() {
                            return location;
                        }
                    };
        }
    }
}
