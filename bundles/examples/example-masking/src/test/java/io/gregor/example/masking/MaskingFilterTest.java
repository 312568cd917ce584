package io.gregor.example.masking;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gregor.testing.FakeNodeSettings;
import io.gregor.testing.FakeWrittenRecords;
import java.util.Map;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigException;
import org.junit.jupiter.api.Test;

class MaskingFilterTest {
    private static final String OPEN = "{\"id\":1,\"email\":\"a@b.c\"}";
    private static final String MASKED = "{\"id\":1,\"email\":\"***\"}";

    private final FakeNodeSettings settings =
            new FakeNodeSettings(Map.of(MaskingRules.TOPICS, "orders.*", MaskingRules.FIELDS, "email"));
    private final MaskingFilter filter = new MaskingFilter(settings);

    @Test
    void masksOnlyValuesThatHaveTheField() {
        assertThat(written("orders-eu", OPEN, "text", OPEN).values()).containsExactly(MASKED, "text", MASKED);
    }

    @Test
    void leavesBatchesAloneThatHaveNothingToMask() {
        assertThat(written("orders", "{\"id\":1}", "text").hasPassed()).isTrue();
    }

    @Test
    void leavesOtherTopicsAlone() {
        assertThat(written("logs", OPEN).values()).containsExactly(OPEN);
    }

    @Test
    void keepsKeysAndTombstones() {
        FakeWrittenRecords records = FakeWrittenRecords.of("orders").add(new ProducerRecord<>("orders", OPEN, null));

        filter.filterWrite(records);

        assertThat(records.passed().get(0).value()).isNull();
        assertThat(records.passed().get(0).key()).isEqualTo(UTF_8.encode(OPEN));
    }

    @Test
    void masksByNewSettingsFromTheNextBatchOn() {
        settings.set(MaskingRules.FIELDS, "id");

        assertThat(written("orders", OPEN).values()).containsExactly("{\"id\":\"***\",\"email\":\"a@b.c\"}");
    }

    @Test
    void masksByThePreviousSettingsIfNewOnesAreWrong() {
        assertThatThrownBy(() -> settings.set(MaskingRules.FIELDS, ",")).isInstanceOf(ConfigException.class);

        assertThat(written("orders", OPEN).values()).containsExactly(MASKED);
    }

    @Test
    void refusesARecordThatItCannotMask() {
        assertThat(written("orders", OPEN, "[".repeat(5_000)).reasons()).containsOnlyKeys(1);
    }

    @Test
    void refusesAnUnreadableBatchOnlyWhereItMasks() {
        assertThat(filter.passesUnread(FakeWrittenRecords.of("orders"), 1)).isFalse();
        assertThat(filter.passesUnread(FakeWrittenRecords.of("logs"), 1)).isTrue();
    }

    @Test
    void givesItsSettingsUpWhenItStops() {
        filter.stop();

        assertThat(settings.isOwned()).isFalse();
    }

    private FakeWrittenRecords written(String topic, String... values) {
        FakeWrittenRecords records = FakeWrittenRecords.of(topic, values);
        filter.filterWrite(records);
        return records;
    }
}
