package io.gregor.quotas.internal;

import static org.apache.kafka.server.quota.ClientQuotaType.FETCH;
import static org.apache.kafka.server.quota.ClientQuotaType.PRODUCE;
import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.internal.status.Condition;
import io.gregor.quotas.internal.Standstills.Client;
import io.gregor.testing.FakeNodeConfig;
import io.gregor.testing.FakeRequest;
import io.gregor.testing.ManualTime;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.metrics.Quota;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.server.quota.ClientQuotaManager;
import org.apache.kafka.server.quota.QuotaFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StandstillsTest {
    private static final Client APP = new Client(PRODUCE, new KafkaPrincipal("User", "alice"), "app");

    private final ManualTime time = new ManualTime();
    private double bound = 1_000;
    private final Standstills standstills = new Standstills(client -> bound, time);

    @ParameterizedTest
    @CsvSource({"339000, 368999, 1", "339000, 369000, 0", "99999999, 630000, 0"})
    void lineOutlastsTheThrottleALittleButNotForDays(long throttleMs, long laterMs, int lines) {
        standstills.add(APP, throttleMs);
        time.advanceMs(laterMs);

        assertThat(standstills.conditions()).hasSize(lines);
    }

    @ParameterizedTest
    @CsvSource({
        "quota/client-id=app/producer_byte_rate, true",
        "quota/client-id=<default>/user=alice/producer_byte_rate, true",
        "quota/user=<default>/producer_byte_rate, true",
        "quota/user=bob/producer_byte_rate, false",
        "quota/client-id=app/consumer_byte_rate, false"
    })
    void onlyAQuotaOfThatClientCanBeTheCause(String subject, boolean fits) {
        standstills.add(APP, 60_000);

        assertThat(subject.matches(
                        standstills.conditions().get(0).onset().subjects().get(0)))
                .isEqualTo(fits);
    }

    @Test
    void raisedQuotaEndsTheLineAndIsNotBlamedIfItIsStillTooLow() {
        standstills.add(APP, 339_000);
        bound = 2_000;
        standstills.releaseRaised();
        assertThat(standstills.conditions()).isEmpty();

        standstills.add(APP, 170_000);
        assertThat(standstills.conditions()).singleElement().satisfies(line -> {
            assertThat(line.onset()).isNull();
            assertThat(line.command()).isEqualTo("client:explain app");
        });
    }

    @Test
    void throttleOfAPluginIsLeftToThatPlugin() {
        bound = (double) Long.MAX_VALUE;
        standstills.add(APP, 60_000);

        assertThat(standstills.conditions()).isEmpty();
    }

    @Test
    void floodOfClientIdsLeavesRoomForOtherUsers() {
        IntStream.range(0, 10_000)
                .forEach(i -> standstills.add(new Client(PRODUCE, KafkaPrincipal.ANONYMOUS, "id-" + i), 60_000));
        standstills.add(APP, 60_000);

        assertThat(standstills.conditions())
                .hasSize(Standstills.MOST_OF_A_USER + 1)
                .map(Condition::subject)
                .contains("app");
    }

    @ParameterizedTest
    @CsvSource({"10500, 0", "20000, 1"})
    void consumerStandsStillIfItsResponseCanNeverFitTheQuota(int bytes, int lines) {
        RequestContext who = FakeRequest.context(ApiKeys.FETCH, 12, "PLAINTEXT");
        try (Metrics metrics = new Metrics();
                ManagedQuotas quotas = new ManagedQuotas(
                        QuotaFactory.instantiate(FakeNodeConfig.of().values(), metrics, Time.SYSTEM, "test-", "broker"),
                        metrics,
                        share -> Long.MAX_VALUE,
                        "test-",
                        time)) {
            quotas.manager(FETCH)
                    .updateQuota(
                            Optional.of(ClientQuotaManager.DEFAULT_USER_ENTITY),
                            Optional.empty(),
                            Optional.of(Quota.upperBound(1_000)));
            assertThat(quotas.record(FETCH, who, bytes, 0)).isPositive();
            quotas.unrecord(FETCH, who, bytes, 0);

            assertThat(quotas.standstills().conditions()).hasSize(lines);
        }
    }
}
