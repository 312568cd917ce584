package io.gregor.transforms;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.gregor.api.schemas.FieldPath.Part;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.json.JsonConverter;
import org.apache.kafka.connect.json.JsonConverterConfig;
import org.apache.kafka.connect.storage.StringConverter;
import org.jspecify.annotations.Nullable;

/**
 * Turns the keys or the values of records into Connect's data and back, with Connect's own converters. Where a connector
 * does not say which, each record decides: an envelope, other JSON, or for a key also a text. Shared: any thread.
 */
final class Converter {
    private static final int SCHEMA_ID_BYTES = 5;
    private static final String ENABLE = JsonConverterConfig.SCHEMAS_ENABLE_CONFIG;
    private static final ObjectMapper JSON = new ObjectMapper(JsonFactory.builder()
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .disable(JsonFactory.Feature.INTERN_FIELD_NAMES)
            .disable(JsonFactory.Feature.CHARSET_DETECTION)
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxNestingDepth(100)
                    .maxTokenCount(500_000)
                    .maxNameLength(1_000)
                    .build())
            .build());

    private final JsonConverter withSchemas;
    private final JsonConverter withoutSchemas;
    private final StringConverter texts = new StringConverter();
    private final boolean isText;
    private final boolean mayBeText;

    /** Null if each record decides. */
    private final @Nullable Boolean hasSchemas;

    /**
     * A key or a value as Connect has it.
     *
     * @param schemaId what a registry's serializer has put before it, or nothing
     * @param converter null if there were no bytes
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Data(
            byte[] schemaId, SchemaAndValue content, org.apache.kafka.connect.storage.@Nullable Converter converter) {}

    /**
     * Takes its keys out of a connector's. Throws an IllegalArgumentException for the user.
     *
     * @param isRead whether a transform reads this part; otherwise any converter will do
     * @param isPlainJson whether an envelope is an object like any other, as it was for release 0.2
     */
    Converter(Part part, Map<String, String> unused, boolean isRead, boolean isPlainJson) {
        String key = part.word() + ".converter";
        String type = Objects.toString(unused.remove(key), "");
        isText = type.endsWith(".StringConverter");
        if (isRead && !isText && !type.matches("|.*\\.Json(Schema)?Converter")) {
            throw new IllegalArgumentException(
                    key + "=" + type + " is not supported: Connect's transforms run on JsonConverter"
                            + " and StringConverter; --mask and --hide also read Avro and Protobuf");
        }
        Map<String, String> own = new HashMap<>();
        JsonConverterConfig.configDef()
                .names()
                .forEach(name -> own.compute(name, (same, none) -> unused.remove(key + "." + name)));
        String enable = own.getOrDefault(ENABLE, isPlainJson ? "false" : "");
        hasSchemas = enable.isEmpty() ? null : Boolean.valueOf(enable);
        mayBeText = part == Part.KEY && type.isEmpty() && !isPlainJson;
        withSchemas = json(own, true, part);
        withoutSchemas = json(own, false, part);
    }

    /** Whether a key of a connector is one that a converter takes. The others may be secret. */
    static boolean takes(String key) {
        String name = key.replaceFirst("^(key|value)\\.converter\\.", "");
        return key.matches("(key|value)\\.converter")
                || (!name.equals(key) && JsonConverterConfig.configDef().names().contains(name));
    }

    private static JsonConverter json(Map<String, String> own, boolean hasSchemas, Part part) {
        Map<String, String> settings = new HashMap<>(own);
        settings.put(ENABLE, String.valueOf(hasSchemas));
        JsonConverter converter = new JsonConverter(false);
        try {
            converter.configure(settings, part == Part.KEY);
        } catch (KafkaException wrong) {
            throw new IllegalArgumentException(part.word() + ".converter.*: " + wrong.getMessage(), wrong);
        }
        return converter;
    }

    /** Throws if the bytes have another form. */
    Data decode(String topic, @Nullable ByteBuffer buffer) {
        byte[] bytes = Utils.toNullableArray(buffer);
        if (bytes == null) {
            return new Data(new byte[0], SchemaAndValue.NULL, null);
        }
        if (isText) {
            return new Data(new byte[0], texts.toConnectData(topic, bytes), texts);
        }
        int start = bytes.length > SCHEMA_ID_BYTES && bytes[0] == 0 ? SCHEMA_ID_BYTES : 0;
        try {
            boolean isEnvelope = isEnvelope(bytes, start);
            JsonConverter converter = Objects.requireNonNullElse(hasSchemas, isEnvelope) ? withSchemas : withoutSchemas;
            return new Data(
                    Arrays.copyOf(bytes, start),
                    converter.toConnectData(topic, Arrays.copyOfRange(bytes, start, bytes.length)),
                    converter);
        } catch (IOException malformed) {
            if (mayBeText && start == 0) {
                return new Data(new byte[0], texts.toConnectData(topic, bytes), texts);
            }
            throw new IllegalArgumentException("it is not JSON", malformed);
        }
    }

    /** Other content in the form of the data. A part that is new gets a schema if its content has one. */
    @Nullable
    ByteBuffer encode(String topic, Data before, @Nullable Schema schema, @Nullable Object content) {
        if (content == null) {
            return null;
        }
        var ofNewPart =
                isText ? texts : Objects.requireNonNullElse(hasSchemas, schema != null) ? withSchemas : withoutSchemas;
        byte[] bytes =
                Objects.requireNonNullElse(before.converter(), ofNewPart).fromConnectData(topic, schema, content);
        return ByteBuffer.allocate(before.schemaId().length + bytes.length)
                .put(before.schemaId())
                .put(bytes)
                .flip();
    }

    /** Also refuses what the converter would read only in part: a name that comes twice, or a second value. */
    private static boolean isEnvelope(byte[] bytes, int start) throws IOException {
        try (JsonParser parser = JSON.createParser(bytes, start, bytes.length - start)) {
            Set<String> names = new HashSet<>();
            JsonToken first = parser.nextToken();
            while (first == JsonToken.START_OBJECT && parser.nextToken() == JsonToken.FIELD_NAME) {
                String name = parser.currentName();
                JsonToken value = parser.nextToken();
                boolean isSchema = value == JsonToken.START_OBJECT || value == JsonToken.VALUE_NULL;
                names.add(name.equals("payload") || (name.equals("schema") && isSchema) ? name : "");
                parser.skipChildren();
            }
            if (first == null || parser.skipChildren().nextToken() != null) {
                throw new IOException("it is not one value");
            }
            return names.equals(Set.of("schema", "payload"));
        }
    }
}
