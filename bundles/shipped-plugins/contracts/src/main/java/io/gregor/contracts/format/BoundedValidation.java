package io.gregor.contracts.format;

import com.fasterxml.jackson.databind.JsonNode;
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
import com.networknt.schema.regex.RegularExpression;
import com.networknt.schema.vocabulary.Vocabularies;
import com.networknt.schema.vocabulary.Vocabulary;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * One run of the library for JSON Schema, within a {@link Budget}. Each keyword is a step. Patterns pay for the characters
 * that they read, and what may take quadratic time pays for that in advance. Owned by the calling thread.
 */
final class BoundedValidation extends ExecutionContext {
    private static final ExecutionConfig CONFIG =
            ExecutionConfig.builder().locale(Locale.ROOT).failFast(true).build();

    /** The library passes nothing to a pattern. It is null between runs, so no thread keeps the plugin's classes. */
    private static final ThreadLocal<@Nullable Budget> RUNNING = new ThreadLocal<>();

    private static final int ERROR_STEPS = 20;
    private static final int CHARACTERS_PER_STEP = 8;

    private final Budget budget;

    private BoundedValidation(Budget budget) {
        super(CONFIG);
        this.budget = budget;
    }

    /** The first error; null if the value is valid. */
    static @Nullable Error run(Schema schema, JsonNode value, Budget budget) {
        BoundedValidation run = new BoundedValidation(budget);
        RUNNING.set(budget);
        try {
            schema.validate(run, value);
            return run.getErrors().isEmpty() ? null : run.getErrors().get(0);
        } catch (FailFastAssertionException invalid) {
            return invalid.getError();
        } finally {
            RUNNING.set(null);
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

    private static Budget running() {
        return Objects.requireNonNullElseGet(RUNNING.get(), Budget::new);
    }

    /** Unlike Java's, the {@code $} of JSON Schema does not match before a last line feed. */
    static RegularExpression pattern(String text) {
        Pattern pattern = Pattern.compile(text.endsWith("$") && !text.endsWith("\\$") ? text + "(?!\\R)" : text);
        return value -> pattern.matcher(new PaidText(value, running())).find();
    }

    static Dialect bounded(Dialect dialect) {
        return Dialect.builder(dialect)
                .formats(all -> all.replaceAll((name, format) -> new PaidFormat(format)))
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
        return keyword.getValue().equals("uniqueItems") ? new PaidKeyword(keyword) : keyword;
    }

    private static final class PaidText implements CharSequence {
        private final String text;
        private final Budget budget;
        private int reads;

        PaidText(String text, Budget budget) {
            this.text = text;
            this.budget = budget;
        }

        @Override
        public char charAt(int index) {
            if (++reads % CHARACTERS_PER_STEP == 0) {
                budget.spend(1);
            }
            return text.charAt(index);
        }

        @Override
        public int length() {
            return text.length();
        }

        @Override
        public CharSequence subSequence(int start, int end) {
            return text.subSequence(start, end);
        }

        @Override
        public String toString() {
            return text;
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
            running().spend(length * length / 256);
            format.validate(run, schema, value, root, place, asserts, error, validator);
        }
    }

    /** A producer can choose items with one hash code. */
    private record PaidKeyword(Keyword keyword) implements Keyword {
        @Override
        public String getValue() {
            return keyword.getValue();
        }

        @Override
        public KeywordValidator newValidator(
                SchemaLocation location, JsonNode node, Schema parent, SchemaContext context) throws Exception {
            KeywordValidator free = keyword.newValidator(location, node, parent, context);
            return !node.asBoolean()
                    ? free
                    : new KeywordValidator() {
                        @Override
                        public void validate(ExecutionContext run, JsonNode value, JsonNode root, NodePath place) {
                            Budget budget = running();
                            Map<Integer, Long> alike = new HashMap<>();
                            value.forEach(item -> budget.spend(alike.merge(item.hashCode(), 1L, Long::sum)));
                            free.validate(run, value, root, place);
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
