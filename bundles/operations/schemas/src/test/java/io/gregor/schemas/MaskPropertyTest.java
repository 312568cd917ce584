package io.gregor.schemas;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.gregor.api.schemas.FieldPath;
import io.gregor.api.schemas.FieldPath.Part;
import io.gregor.api.schemas.Layout;
import io.gregor.api.schemas.Mask;
import io.gregor.api.schemas.Reading;
import io.gregor.api.schemas.TypedBatch;
import io.gregor.rules.CopiedRecord;
import io.gregor.testing.FakeCluster;
import io.gregor.testing.FakeNodeSettings;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.config.types.Password;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Masks a random field of random records under random schemas. {@code -Dgregor.fuzz.seed} and {@code .values} give other ones. */
class MaskPropertyTest {
    private static final long SEED = Long.getLong("gregor.fuzz.seed", 1);
    private static final int SCHEMAS = Integer.getInteger("gregor.fuzz.values", 300);
    private static final List<Mask.Replacement> REPLACEMENTS = List.of(
            new Mask.Fixed("***"),
            new Mask.Fixed("7"),
            new Mask.Null(),
            new Mask.Last(4),
            new Mask.Hash(new Password("key")));

    private final Schemas schemas = new Schemas(new FakeNodeSettings(Map.of()), new FakeCluster());

    @ParameterizedTest
    @EnumSource
    void formatsLibraryReadsAllElseUnchangedAndTheSecretIsGone(FormatLibraries format) throws IOException {
        int hidden = 0;
        for (long seed = SEED * SCHEMAS; seed < (SEED + 1) * SCHEMAS; seed++) {
            Random random = new Random(seed * 0x9E3779B97F4A7C15L);
            Generated type = Generated.record(random, "T", 3);
            List<String> path = type.anyPath(random);
            Layout layout = format.layout(type);
            for (Mask.Replacement replacement : REPLACEMENTS) {
                byte[] stored = format.write(type, type.value(random, path), random.nextBoolean());
                Mask mask = Mask.of(List.of(new FieldPath(Part.VALUE, path)), replacement);
                String what = "seed=%d path=%s %s schema=%s".formatted(seed, path, replacement, layout.schema());

                byte[] shown = masked(Reading.of(Layout.DETECTED, layout).withMask(mask), stored);

                JsonNode before = format.read(type, stored);
                JsonNode after = format.read(type, shown);
                hidden += hasSecret(before.toString()) ? 1 : 0;
                assertThat(hasSecret(new String(shown, ISO_8859_1)) || hasSecret(after.toString()))
                        .as(what)
                        .isFalse();
                assertThat(without(after, path)).as(what).isEqualTo(without(before, path));
            }
        }
        assertThat(hidden).as("records that had a secret").isGreaterThan(SCHEMAS);
    }

    private static boolean hasSecret(String text) {
        return text.contains(Generated.SECRET)
                || text.replace(".", "").contains(String.valueOf(Generated.SECRET_NUMBER));
    }

    private byte[] masked(Reading reading, byte[] value) {
        CopiedRecord record = new CopiedRecord(new ConsumerRecord<>("t", 0, 0, null, value));
        TypedBatch batch = schemas.open(reading, "t", null, List.of(record));
        batch.ready().toCompletableFuture().join();
        batch.typed(record).mask().ifPresent(Runnable::run);
        return Utils.toArray(record.value());
    }

    private static JsonNode without(JsonNode value, List<String> path) {
        if (value.isArray()) {
            value.forEach(item -> without(item, path));
        } else if (value instanceof ObjectNode object && path.size() == 1) {
            object.remove(path.get(0));
        } else if (value.has(path.get(0))) {
            without(value.get(path.get(0)), path.subList(1, path.size()));
        }
        return value;
    }
}
