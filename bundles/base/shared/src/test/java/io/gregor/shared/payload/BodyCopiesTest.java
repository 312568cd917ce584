package io.gregor.shared.payload;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.protocol.types.BoundField;
import org.apache.kafka.common.protocol.types.RawTaggedField;
import org.apache.kafka.common.protocol.types.Schema;
import org.apache.kafka.common.protocol.types.Struct;
import org.apache.kafka.common.protocol.types.TaggedFields;
import org.apache.kafka.common.protocol.types.Type;
import org.apache.kafka.common.record.internal.FileRecords;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.FetchResponse;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class BodyCopiesTest {
    private static final int BODIES = Integer.getInteger("gregor.fuzz.values", 500) / 100;
    private static final int MOST_DRAWS = 2_000;
    private static final int UNKNOWN_TAG = 77;

    private final Random random = new Random(Long.getLong("gregor.fuzz.seed", 1));

    static Stream<ApiKeys> apis() {
        return Stream.of(ApiKeys.values()).filter(ApiKeys::hasValidVersion);
    }

    @ParameterizedTest
    @MethodSource("apis")
    void theCopyOfARandomBodyHasTheSameBytes(ApiKeys api) {
        for (short version : api.allVersions()) {
            for (int i = 0; i < BODIES; i++) {
                AbstractRequest request = draw(
                        api.messageType.requestSchemas()[version],
                        bytes -> AbstractRequest.parseRequest(api, version, bytes).request);
                AbstractResponse response = draw(
                        api.messageType.responseSchemas()[version],
                        bytes -> AbstractResponse.parseResponse(api, bytes, version));

                assertSame(
                        request.data(),
                        BodyCopies.edited(request, ApiMessage.class, _ -> {}).data(),
                        version);
                assertSame(
                        response.data(),
                        BodyCopies.edited(response, version, ApiMessage.class, _ -> {})
                                .data(),
                        version);
            }
        }
    }

    private static void assertSame(ApiMessage original, ApiMessage copy, short version) {
        assertThat(copy).isNotSameAs(original);
        assertThat(MessageUtil.toByteBufferAccessor(copy, version).buffer())
                .as("version=%d %s", version, original)
                .isEqualTo(MessageUtil.toByteBufferAccessor(original, version).buffer());
    }

    @Test
    void aChangeLeavesTheOriginalAloneAndSharesTheRecordsInAFile(@TempDir Path folder) throws IOException {
        try (FileRecords file = FileRecords.open(folder.resolve("segment").toFile())) {
            FetchResponseData data = new FetchResponseData();
            data.responses()
                    .add(new FetchResponseData.FetchableTopicResponse()
                            .setTopic("orders")
                            .setPartitions(List.of(new FetchResponseData.PartitionData().setRecords(file))));

            FetchResponse copy = (FetchResponse) BodyCopies.edited(
                    FetchResponse.of(data),
                    (short) 12,
                    FetchResponseData.class,
                    own -> own.responses().getFirst().setTopic("alias"));

            assertThat(data.responses().getFirst().topic()).isEqualTo("orders");
            assertThat(copy.data().responses().getFirst().topic()).isEqualTo("alias");
            assertThat(copy.data()
                            .responses()
                            .getFirst()
                            .partitions()
                            .getFirst()
                            .records())
                    .isSameAs(file);
        }
    }

    /** Kafka refuses some combinations of values, so this draws until Kafka accepts a body. */
    private <B> B draw(Schema schema, Function<ByteBufferAccessor, B> parser) {
        for (int draws = 1; ; draws++) {
            Object struct = value(schema);
            ByteBuffer bytes = ByteBuffer.allocate(schema.sizeOf(struct));
            schema.write(bytes, struct);
            try {
                return parser.apply(new ByteBufferAccessor(bytes.flip()));
            } catch (RuntimeException refused) {
                if (draws == MOST_DRAWS) {
                    throw refused;
                }
            }
        }
    }

    private Object value(Type type) {
        if (type.isNullable() && random.nextInt(4) == 0) {
            return null;
        }
        if (type instanceof Schema schema) {
            Struct struct = new Struct(schema);
            for (BoundField field : schema.fields()) {
                struct.set(field, value(field.def.type));
            }
            return struct;
        }
        if (type instanceof TaggedFields tagged) {
            Map<Integer, Object> fields =
                    new TreeMap<>(Map.of(UNKNOWN_TAG, new RawTaggedField(UNKNOWN_TAG, new byte[] {1})));
            tagged.fields().forEach((tag, field) -> fields.put(tag, value(field.type)));
            fields.values().removeIf(value -> value == null || random.nextBoolean());
            return fields;
        }
        return type.isArray()
                ? Stream.generate(() -> value(type.arrayElementType().orElseThrow()))
                        .limit(random.nextInt(3))
                        .toArray()
                : scalar(type.toString().replaceAll("COMPACT_|NULLABLE_", ""));
    }

    private Object scalar(String type) {
        return switch (type) {
            case "BOOLEAN" -> random.nextBoolean();
            case "INT8" -> (byte) random.nextInt(5);
            case "INT16" -> (short) random.nextInt(100);
            case "INT32", "UINT16" -> random.nextInt(60_000);
            case "INT64" -> random.nextLong();
            case "FLOAT64" -> random.nextDouble();
            case "UUID" -> new Uuid(random.nextLong(), random.nextLong());
            case "STRING" -> "text-" + random.nextInt();
            case "BYTES" -> ByteBuffer.allocate(Long.BYTES).putLong(0, random.nextLong());
            case "RECORDS" ->
                MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(new byte[random.nextInt(9)]));
            default -> throw new AssertionError("no value for type=" + type);
        };
    }
}
