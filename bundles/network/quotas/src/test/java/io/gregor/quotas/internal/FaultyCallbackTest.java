package io.gregor.quotas.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.testing.FakeNodeConfig;
import io.gregor.testing.FakeRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.Cluster;
import org.apache.kafka.common.metadata.ClientQuotaRecord;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.image.MetadataDelta;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.image.MetadataProvenance;
import org.apache.kafka.server.quota.ClientQuotaCallback;
import org.apache.kafka.server.quota.ClientQuotaEntity;
import org.apache.kafka.server.quota.ClientQuotaType;
import org.apache.kafka.server.quota.ControllerMutationQuota;
import org.apache.kafka.server.quota.QuotaFactory;
import org.apache.kafka.server.quota.ThrottleCallback;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class FaultyCallbackTest {
    private final Metrics metrics = new Metrics();
    private final QuotaFactory.QuotaManagers managers = QuotaFactory.instantiate(
            FakeNodeConfig.of(Map.of("client.quota.callback.class", Faulty.class.getName()))
                    .values(),
            metrics,
            Time.SYSTEM,
            "test-",
            "broker");
    private final Faulty callback =
            (Faulty) managers.clientQuotaCallbackPlugin().orElseThrow().get();
    private final ManagedQuotas quotas =
            new ManagedQuotas(managers, metrics, share -> Long.MAX_VALUE, "test-", Time.SYSTEM);
    private final RequestContext who = FakeRequest.context(ApiKeys.PRODUCE, 9, "PLAINTEXT");
    private final List<String> events = new ArrayList<>();
    private final ThrottleCallback connection = new ThrottleCallback() {
        @Override
        public void startThrottling() {
            events.add("start");
        }

        @Override
        public void endThrottling() {
            events.add("end");
        }
    };

    /** Fails each update, and each lookup once it is broken. */
    public static final class Faulty implements ClientQuotaCallback {
        private final List<Double> updates = new ArrayList<>();
        private boolean isBroken;

        @Override
        public Map<String, String> quotaMetricTags(ClientQuotaType type, KafkaPrincipal user, String clientId) {
            if (isBroken) {
                throw new NoClassDefFoundError("a/Library");
            }
            return Map.of("client-id", clientId);
        }

        @Override
        public Double quotaLimit(ClientQuotaType type, Map<String, String> tags) {
            return 1.0;
        }

        @Override
        public void updateQuota(ClientQuotaType type, ClientQuotaEntity entity, double value) {
            updates.add(value);
            throw new IllegalStateException("unknown tenant");
        }

        @Override
        public void removeQuota(ClientQuotaType type, ClientQuotaEntity entity) {}

        @Override
        public boolean quotaResetRequired(ClientQuotaType type) {
            return false;
        }

        @Override
        @SuppressWarnings({"deprecation", "removal"})
        public boolean updateClusterMetadata(Cluster cluster) {
            return false;
        }

        @Override
        public void configure(Map<String, ?> settings) {}

        @Override
        public void close() {}
    }

    @AfterEach
    void close() {
        quotas.close();
        metrics.close();
    }

    @Test
    void aFailedUpdateDoesNotDropTheQuotasOfOthers() {
        MetadataDelta delta =
                new MetadataDelta.Builder().setImage(MetadataImage.EMPTY).build();
        for (int user = 1; user <= 2; user++) {
            delta.replay(new ClientQuotaRecord()
                    .setEntity(List.of(new ClientQuotaRecord.EntityData()
                            .setEntityType("user")
                            .setEntityName("u" + user)))
                    .setKey("producer_byte_rate")
                    .setValue(user));
        }

        new ClientQuotaSubscriber(quotas, managers, 1).begin(delta, delta.apply(MetadataProvenance.EMPTY));

        assertThat(callback.updates).containsExactlyInAnyOrder(1.0, 2.0);
    }

    @Test
    void requestsAreServedWithoutALimit() {
        callback.isBroken = true;

        quotas.throttle(ClientQuotaType.PRODUCE, who, 3_600_000, connection);

        assertThat(events).containsExactly("start", "end");
        assertThat(quotas.record(ClientQuotaType.PRODUCE, who, 1e9, 0)).isZero();
        assertThat(quotas.mutations(who, 0)).isSameAs(ControllerMutationQuota.UNBOUNDED_CONTROLLER_MUTATION_QUOTA);
    }

    @Test
    void aChangeOfQuotasReleasesAClientWhoseQuotaIsUnknown() {
        quotas.throttle(ClientQuotaType.PRODUCE, who, 3_600_000, connection);
        callback.isBroken = true;

        quotas.unthrottleRaised(ClientQuotaType.PRODUCE);

        assertThat(events).containsExactly("start", "end");
    }
}
