package io.gregor.quotas.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.testing.FakeNodeConfig;
import io.gregor.testing.FakeRequest;
import java.util.Optional;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.metrics.Quota;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.server.quota.ClientQuotaEntity.ConfigEntity;
import org.apache.kafka.server.quota.ClientQuotaManager;
import org.apache.kafka.server.quota.ClientQuotaType;
import org.apache.kafka.server.quota.QuotaFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class QuotaClientIdsTest {
    private static final int MAX_METRICS = 100;

    private final Metrics metrics = new Metrics();
    private long maxBytes = MAX_METRICS * QuotaClientIds.METRIC_BYTES;
    private final ManagedQuotas quotas = new ManagedQuotas(
            QuotaFactory.instantiate(FakeNodeConfig.of().values(), metrics, Time.SYSTEM, "test-", "broker"),
            metrics,
            share -> maxBytes,
            "test-",
            Time.SYSTEM);

    @AfterEach
    void close() {
        quotas.close();
        metrics.close();
    }

    @ParameterizedTest
    @EnumSource(ClientQuotaType.class)
    void aClientIdForEachRequestLeavesABoundedNumberOfMetrics(ClientQuotaType type) {
        limit(type, Optional.empty(), ClientQuotaManager.DEFAULT_USER_CLIENT_ID, 1000);

        for (int i = 0; i < 1000; i++) {
            RequestContext who = client("producer-" + i);
            quotas.record(type, who, 0, 0);
            quotas.maxValueInWindow(type, who);
            quotas.mutations(who, 0);
        }

        assertThat(metrics.metrics().size()).isBetween(MAX_METRICS, MAX_METRICS + 10);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void newClientIdsShareAQuotaAndAKnownOneKeepsItsOwn(boolean isByUser) {
        Optional<ConfigEntity> user = isByUser ? Optional.of(ClientQuotaManager.DEFAULT_USER_ENTITY) : Optional.empty();
        limit(ClientQuotaType.PRODUCE, user, ClientQuotaManager.DEFAULT_USER_CLIENT_ID, 1000);
        produce("known", 1);
        maxBytes = 0;

        assertThat(produce("new-1", 1_000_000)).isPositive();
        assertThat(produce("new-2", 1)).isPositive();
        assertThat(produce("known", 1)).isZero();
        maxBytes = Long.MAX_VALUE;
        assertThat(produce("new-2", 1)).isZero();
    }

    @Test
    void aClientIdWithAQuotaOfItsOwnKeepsIt() {
        limit(ClientQuotaType.PRODUCE, Optional.empty(), ClientQuotaManager.DEFAULT_USER_CLIENT_ID, 1000);
        limit(ClientQuotaType.PRODUCE, Optional.empty(), new ClientQuotaManager.ClientIdEntity("large"), 1e9);
        maxBytes = 0;

        assertThat(produce("large", 1_000_000)).isZero();
    }

    private int produce(String clientId, int bytes) {
        return quotas.record(ClientQuotaType.PRODUCE, client(clientId), bytes, Time.SYSTEM.milliseconds());
    }

    private void limit(ClientQuotaType type, Optional<ConfigEntity> user, ConfigEntity clientId, double bound) {
        quotas.manager(type).updateQuota(user, Optional.of(clientId), Optional.of(Quota.upperBound(bound)));
    }

    private static RequestContext client(String clientId) {
        RequestContext plain = FakeRequest.context(ApiKeys.PRODUCE, 9, "PLAINTEXT");
        return new RequestContext(
                new RequestHeader(ApiKeys.PRODUCE, (short) 9, clientId, 1),
                plain.connectionId,
                plain.clientAddress,
                plain.principal,
                plain.listenerName,
                plain.securityProtocol,
                plain.clientInformation,
                false);
    }
}
