package io.gregor.testing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gregor.api.TopicSettings;
import io.gregor.api.records.FilteredRecord;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

class FakeRecordsTest {
    private static final Duration LONG = Duration.ofMinutes(5);

    private final FakeWrittenRecords written = FakeWrittenRecords.of("orders", "a", null);
    private final FilteredRecord first = written.iterator().next();

    @Test
    void showsTheChangesOfTheFilter() {
        assertThat(written.hasPassed()).isTrue();

        first.replaceValue(UTF_8.encode("b"));

        assertThat(written.hasPassed()).isFalse();
        assertThat(written.values()).containsExactly("b", null);
        assertThat(first.value().isReadOnly()).isTrue();
        assertThat(written.producer(1, 0, 5).passed())
                .extracting(FilteredRecord::sequence)
                .containsExactly(5, 6);
    }

    @Test
    void oneBadRecordRefusesItsBatchWithItsFirstReason() {
        written.refuse(first, "bad");
        written.refuse(first, "worse");

        assertThat(written.reasons()).isEqualTo(Map.of(0, "bad"));
        assertThat(written.refusal()).isEqualTo(Errors.INVALID_RECORD);
        assertThat(written.values()).isEmpty();
    }

    @Test
    void hidingFromOneMemberOfAShareGroupRefuses() {
        FakeFetchedRecords fetched = FakeFetchedRecords.of("orders", "a", "b").shareGroup("workers");
        fetched.hideFromGroup(fetched.iterator().next());
        assertThat(fetched.values()).containsExactly("b");

        fetched.forEach(fetched::hide);

        assertThat(fetched.refusal()).isEqualTo(Errors.TOPIC_AUTHORIZATION_FAILED);
        assertThatThrownBy(() -> fetched.hide(first)).hasMessageContaining("not one of these");
    }

    @Test
    void aConsumerGetsTheRecordsBeforeARefusedOne() {
        FakeFetchedRecords early = refusingBad(0);
        assertThat(early.values()).containsExactly("a");
        assertThat(early.refusal()).isNull();
        assertThat(early.refusedFrom()).contains(new FakeFetchedRecords.Stop(1, Errors.POLICY_VIOLATION, "bad"));

        assertThat(refusingBad(1).refusal()).isEqualTo(Errors.POLICY_VIOLATION);
        assertThat(refusingBad(2).values()).containsExactly("a", "b");
    }

    private static FakeFetchedRecords refusingBad(long fetchOffset) {
        FakeFetchedRecords fetched =
                FakeFetchedRecords.of("orders", "a", null, "b", null, "c").fetchOffset(fetchOffset);
        fetched.forEach(record -> {
            if (record.value() == null) {
                fetched.refuseFrom(record, Errors.POLICY_VIOLATION, "bad");
            }
        });
        return fetched;
    }

    @Test
    void settingsHaveTheirDefaultsAndAreChecked() {
        TopicSettings owner =
                () -> new ConfigDef().define("filter.size.max", ConfigDef.Type.INT, 7, ConfigDef.Importance.LOW, "");

        assertThat(written.settings(owner, Map.of()).settings().getInt("filter.size.max"))
                .isEqualTo(7);
        assertThatThrownBy(() -> written.settings(owner, Map.of("filter.size.mux", "1")))
                .hasMessageContaining("must be one of [filter.size.max]");
    }

    @Test
    void callbacksRunAfterTheCallAndMaySuspendAgain() {
        CompletionStage<String> result = CompletableFuture.completedStage("bad");
        written.suspend(result, LONG, one -> written.suspend(result, LONG, two -> written.refuse(first, one + two)));
        assertThatThrownBy(() -> written.suspend(result, LONG, one -> {})).hasMessageContaining("suspended already");
        assertThatThrownBy(written::hasPassed).hasMessageContaining("resume()");

        written.resume();

        assertThat(written.reasons()).containsValue("badbad");
    }

    @Test
    void lateResultFailsTheWaitAndIsLeftAlone() {
        CompletableFuture<String> shared = new CompletableFuture<>();
        FakeFilteredRequest request = FakeFilteredRequest.ofBytes(10_000, 0, UTF_8.encode(""));
        request.suspend(shared, Duration.ofMillis(1), request::attach);

        assertThatThrownBy(request::resume).hasCauseInstanceOf(TimeoutException.class);
        assertThat(shared).isNotDone();
    }
}
