package io.gregor.contracts.format;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.networknt.schema.Error;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaLocation;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SchemaRegistryConfig;
import com.networknt.schema.SpecificationVersion;
import com.networknt.schema.dialect.DefaultDialectRegistry;
import com.networknt.schema.path.NodePath;
import com.networknt.schema.serialization.JsonMapperFactory;
import java.io.IOException;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A JSON Schema, of draft 7 unless it names another. The library judges all that {@link JsonShape} does not pass. Immutable. */
final class JsonSchema implements CompiledSchema {
    /** The base of relative references. Nothing is fetched from there. */
    private static final String BASE = "https://schemas.invalid/";

    private static final int MAX_TOKENS = 500_000;

    /** The messages of these name a property that the schema does not. */
    private static final Set<String> QUOTING =
            Set.of("additionalProperties", "unevaluatedProperties", "propertyNames", "false", "format");

    /** Consumers differ in which of two values of one name they take. */
    static final ObjectMapper RECORDS = new ObjectMapper(JsonFactory.builder()
                    .disable(JsonFactory.Feature.CHARSET_DETECTION)
                    .disable(JsonFactory.Feature.INTERN_FIELD_NAMES)
                    .streamReadConstraints(StreamReadConstraints.builder()
                            .maxNestingDepth(Budget.MAX_DEPTH)
                            .maxTokenCount(MAX_TOKENS)
                            .maxNameLength(1_000)
                            .build())
                    .build())
            .enable(DeserializationFeature.FAIL_ON_READING_DUP_TREE_KEY);

    private final Schema schema;
    private final JsonShape shape;

    private JsonSchema(Schema schema) {
        this.schema = schema;
        this.shape = JsonShape.of(schema);
    }

    static JsonSchema compile(String text, Map<String, String> references) {
        SchemaText source = new SchemaText(text);
        JsonNode tree = source.tree();
        SchemaRegistry registry = registry(references);
        Error mistake;
        try {
            String dialect = registry.getDialect(
                            tree.path("$schema").asText(SpecificationVersion.DRAFT_7.getDialectId()))
                    .getId();
            mistake = BoundedValidation.run(registry.getSchema(SchemaLocation.of(dialect)), tree, new Budget());
            if (mistake == null) {
                Schema schema = registry.getSchema(SchemaLocation.of(BASE + "contract"), tree);
                schema.initializeValidators();
                BoundedValidation.run(
                        schema, RECORDS.createObjectNode(), new Budget()); // overflows in a loop of references
                return new JsonSchema(schema);
            }
        } catch (RuntimeException wrong) {
            throw source.mistakeIn(String.valueOf(wrong.getMessage())
                    .replace(BASE, "")
                    .replace("Reference /", "Reference #/")
                    .replace("is not allowed to be loaded.", "is not fetched; copy it into the schema"));
        }
        throw source.mistakeAt(mistake.getInstanceLocation().toString(), mistake.getMessage());
    }

    private static SchemaRegistry registry(Map<String, String> references) {
        Function<String, Optional<String>> find = address -> references.entrySet().stream()
                .filter(one -> ("/" + address).endsWith("/" + one.getKey().replaceFirst("^[./]++", "")))
                .map(Map.Entry::getValue)
                .findFirst();
        DefaultDialectRegistry dialects = new DefaultDialectRegistry();
        return SchemaRegistry.builder()
                .defaultDialectId(SpecificationVersion.DRAFT_7.getDialectId())
                .dialectRegistry((id, owner) -> BoundedValidation.bounded(dialects.getDialect(id, owner)))
                .schemaRegistryConfig(SchemaRegistryConfig.builder()
                        .locale(Locale.ROOT)
                        .regularExpressionFactory(BoundedValidation::pattern)
                        .build())
                // A registry holds JSON, even if the name of a reference ends in ".yaml".
                .nodeReader(reader -> reader.yamlMapper(JsonMapperFactory.getInstance()))
                .schemaLoader(loader -> loader.fetchRemoteResources(false)
                        .allow(address -> address.toString().matches("https?://json-schema\\.org/draft[\\w/-]++")
                                || find.apply(address.toString()).isPresent()))
                .schemas(address -> find.apply(address).orElse(null))
                .build();
    }

    @Override
    public JsonNode read(byte[] bytes, Wanted wanted, Budget budget) {
        budget.spend(bytes.length / 16);
        try {
            JsonNode quick = wanted.isAll() ? null : pass(bytes, wanted, budget);
            return quick == null ? judge(bytes, budget) : quick;
        } catch (StreamConstraintsException tooMuch) {
            throw new Violation(
                    "",
                    "limit: JSON may have " + Budget.MAX_DEPTH + " levels and " + MAX_TOKENS + " tokens",
                    tooMuch.getOriginalMessage());
        } catch (IOException malformed) {
            throw new Violation(
                    "",
                    "syntax: must be JSON",
                    String.valueOf(malformed.getMessage()).split("\n| for `", 2)[0]);
        }
    }

    private @Nullable JsonNode pass(byte[] bytes, Wanted wanted, Budget budget) throws IOException {
        try (JsonParser parser = RECORDS.createParser(bytes)) {
            ObjectNode kept = RECORDS.createObjectNode();
            boolean passes = parser.nextToken() == JsonToken.START_OBJECT
                    && shape.passes(parser, wanted, kept, budget)
                    && parser.nextToken() == null;
            budget.spend(parser.currentTokenCount());
            return passes ? kept : null;
        }
    }

    private JsonNode judge(byte[] bytes, Budget budget) throws IOException {
        try (JsonParser parser = RECORDS.createParser(bytes)) {
            JsonNode value = RECORDS.readTree(parser);
            if (value == null || parser.nextToken() != null) {
                throw new Violation("", "syntax: must be one value of JSON");
            }
            budget.spend(parser.currentTokenCount());
            Error error = BoundedValidation.run(schema, value, budget);
            if (error != null) {
                throw violation(error);
            }
            return value;
        }
    }

    /** A name that the schema does not have is data, such as a key of a map. */
    private static Violation violation(Error error) {
        StringBuilder field = new StringBuilder();
        NodePath place = error.getInstanceLocation();
        for (int i = 0; i < place.getNameCount(); i++) {
            Object step = place.getElement(i);
            field.append(
                    step instanceof String name
                            ? "." + (error.getEvaluationPath().contains(name) ? name : "*")
                            : "[" + step + "]");
        }
        String keyword = String.valueOf(error.getKeyword());
        if (keyword.equals("required")) {
            return new Violation(field + "." + error.getProperty(), keyword);
        }
        return QUOTING.contains(keyword)
                ? new Violation(field.toString(), keyword, error.getMessage())
                : new Violation(field.toString(), keyword + ": " + error.getMessage());
    }
}
