package io.gregor.contracts.format;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.avro.LogicalTypes;
import org.apache.avro.Schema;

/**
 * A schema of Avro, or a part of one, in the form that {@link AvroReader} walks. Immutable once it is compiled.
 */
final class AvroSchema implements CompiledSchema {
    final Schema.Type type;

    /** Of a record's fields, or an enum's symbols. */
    final String[] names;

    /** The fields, the branches of a union, or the one type of items or values. */
    final AvroSchema[] parts;

    final int fixedBytes;

    /** Of a decimal; otherwise -1. */
    final int scale;

    private AvroSchema(Schema schema, IdentityHashMap<Schema, AvroSchema> known) {
        known.put(schema, this);
        type = schema.getType();
        fixedBytes = type == Schema.Type.FIXED ? schema.getFixedSize() : 0;
        scale = schema.getLogicalType() instanceof LogicalTypes.Decimal decimal ? decimal.getScale() : -1;
        List<Schema.Field> fields = type == Schema.Type.RECORD ? schema.getFields() : List.of();
        names = (type == Schema.Type.ENUM
                        ? schema.getEnumSymbols().stream()
                        : fields.stream().map(Schema.Field::name))
                .toArray(String[]::new);
        Stream<Schema> inner =
                switch (type) {
                    case UNION -> schema.getTypes().stream();
                    case ARRAY -> Stream.of(schema.getElementType());
                    case MAP -> Stream.of(schema.getValueType());
                    default -> fields.stream().map(Schema.Field::schema);
                };
        parts = inner.map(part -> known.containsKey(part) ? known.get(part) : new AvroSchema(part, known))
                .toArray(AvroSchema[]::new);
    }

    /** Defaults play no part in a check, and registries accept wrong ones. */
    static AvroSchema compile(String text, Map<String, String> references) {
        SchemaText source = new SchemaText(text);
        String json = source.tree().toString();
        try {
            Schema.Parser parser = new Schema.Parser().setValidateDefaults(false);
            references.values().forEach(parser::parse);
            return new AvroSchema(parser.parse(json), new IdentityHashMap<>());
        } catch (RuntimeException wrong) {
            // Without its namespace, so that the name is found where it is used.
            throw source.mistakeIn(String.valueOf(wrong.getMessage()).replaceFirst("(?<=Undefined schema: ).*\\.", ""));
        }
    }

    @Override
    public JsonNode read(byte[] bytes, Wanted wanted, Budget budget) {
        return new AvroReader(bytes, budget).all(this, wanted);
    }
}
