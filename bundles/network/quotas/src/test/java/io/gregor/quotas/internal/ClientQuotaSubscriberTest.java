package io.gregor.quotas.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.testing.FakeNodeConfig;
import io.gregor.testing.FakeRequest;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.metadata.ClientQuotaRecord;
import org.apache.kafka.common.metadata.ConfigRecord;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.image.MetadataDelta;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.image.MetadataProvenance;
import org.apache.kafka.server.quota.ClientQuotaType;
import org.apache.kafka.server.quota.QuotaFactory;
import org.apache.kafka.server.quota.ThrottleCallback;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ClientQuotaSubscriberTest {
    private final Metrics metrics = new Metrics();
    private final QuotaFactory.QuotaManagers managers =
            QuotaFactory.instantiate(FakeNodeConfig.of().values(), metrics, Time.SYSTEM, "test-", "broker");
    private final ManagedQuotas quotas =
            new ManagedQuotas(managers, metrics, share -> Long.MAX_VALUE, "test-", Time.SYSTEM);
    private final ClientQuotaSubscriber subscriber = new ClientQuotaSubscriber(quotas, managers, 1);
    private final RequestContext who = FakeRequest.context(ApiKeys.PRODUCE, 9, "PLAINTEXT");
    private MetadataImage image = MetadataImage.EMPTY;

    @AfterEach
    void close() {
        quotas.close();
        metrics.close();
    }

    @Test
    void theMostSpecificQuotaApplies() {
        quota("producer_byte_rate", 1.0, "client-id", null);
        assertThat(bound()).isEqualTo(1);
        quota("producer_byte_rate", 2.0, "client-id", "client");
        assertThat(bound()).isEqualTo(2);
        quota("producer_byte_rate", 3.0, "user", null);
        assertThat(bound()).isEqualTo(3);
        quota("producer_byte_rate", 4.0, "user", null, "client-id", null);
        assertThat(bound()).isEqualTo(4);
        quota("producer_byte_rate", 5.0, "user", null, "client-id", "client");
        assertThat(bound()).isEqualTo(5);
        quota("producer_byte_rate", 6.0, "user", "ANONYMOUS");
        assertThat(bound()).isEqualTo(6);
        quota("producer_byte_rate", 7.0, "user", "ANONYMOUS", "client-id", null);
        assertThat(bound()).isEqualTo(7);
        quota("producer_byte_rate", 8.0, "user", "ANONYMOUS", "client-id", "client");
        assertThat(bound()).isEqualTo(8);
        quota("producer_byte_rate", null, "user", "ANONYMOUS", "client-id", "client");
        assertThat(bound()).isEqualTo(7);
    }

    @Test
    void nothingIsMeasuredWithoutAQuotaOfTheKind() {
        quota("consumer_byte_rate", 1.0, "client-id", "client");

        assertThat(quotas.limits(ClientQuotaType.FETCH)).isTrue();
        assertThat(quotas.limits(ClientQuotaType.PRODUCE)).isFalse();
        assertThat(quotas.record(ClientQuotaType.PRODUCE, who, 1e9, Time.SYSTEM.milliseconds()))
                .isZero();

        quota("consumer_byte_rate", null, "client-id", "client");
        assertThat(quotas.limits(ClientQuotaType.FETCH)).isFalse();
    }

    @Test
    void onlyARaisedQuotaUnthrottlesAtOnce() {
        quota("producer_byte_rate", 10.0, "client-id", "client");
        List<String> events = new ArrayList<>();
        quotas.throttle(ClientQuotaType.PRODUCE, who, 3_600_000, callback(events));
        assertThat(events).containsExactly("start");

        quota("producer_byte_rate", 1.0, "client-id", "other");
        quota("producer_byte_rate", 5.0, "client-id", "client");
        assertThat(events).containsExactly("start");

        quota("producer_byte_rate", null, "client-id", "client");
        assertThat(events).containsExactly("start", "end");
    }

    @Test
    void showsAClientWhileItIsThrottled() {
        quota("producer_byte_rate", 10.0, "client-id", "client");
        quotas.throttle(ClientQuotaType.PRODUCE, who, 3_600_000, callback(new ArrayList<>()));

        assertThat(quotas.throttled()).singleElement().satisfies(throttled -> {
            assertThat(throttled.type()).isEqualTo(ClientQuotaType.PRODUCE);
            assertThat(throttled.user()).isEqualTo("ANONYMOUS");
            assertThat(throttled.clientId()).isEqualTo("client");
            assertThat(throttled.remainingMs()).isBetween(3_500_000L, 3_600_000L);
        });
        quota("producer_byte_rate", null, "client-id", "client");
        assertThat(quotas.throttled()).isEmpty();
    }

    @Test
    void successorThrottlesByThePredecessorsWindowBeforeItHasMetadata() {
        quota("producer_byte_rate", 1_000.0, "client-id", "client");
        long nowMs = Time.SYSTEM.milliseconds();
        int throttleMs = quotas.record(ClientQuotaType.PRODUCE, who, 1e6, nowMs);
        List<String> events = new ArrayList<>();
        quotas.throttle(ClientQuotaType.PRODUCE, who, throttleMs, callback(events));
        quotas.close();

        try (ManagedQuotas next = new ManagedQuotas(
                QuotaFactory.instantiate(FakeNodeConfig.of().values(), metrics, Time.SYSTEM, "test-", "broker"),
                metrics,
                share -> Long.MAX_VALUE,
                "test-",
                Time.SYSTEM)) {
            new ClientQuotaSubscriber(next, null, 1).takeOver(subscriber.limits());

            assertThat(events).containsExactly("start", "end");
            assertThat(next.record(ClientQuotaType.PRODUCE, who, 0, nowMs))
                    .isPositive()
                    .isEqualTo(throttleMs);
            assertThat(metrics.metric(metrics.metricName("queue-size", "Produce"))
                            .metricValue())
                    .isEqualTo(0.0);
        }
    }

    @Test
    void closeUnthrottlesEachClientOnce() {
        quota("producer_byte_rate", 10.0, "client-id", "client");
        List<String> events = new ArrayList<>();
        quotas.throttle(ClientQuotaType.PRODUCE, who, 3_600_000, callback(events));

        quotas.close();
        quotas.close();

        assertThat(events).containsExactly("start", "end");
    }

    @Test
    void brokerRatesOverrideDefaultsAndOnlyOwnReplicasAreThrottled() {
        config(ConfigResource.Type.BROKER, "", "leader.replication.throttled.rate", "100");
        assertThat(managers.leader().upperBound()).isEqualTo(100);
        config(ConfigResource.Type.BROKER, "1", "leader.replication.throttled.rate", "200");
        assertThat(managers.leader().upperBound()).isEqualTo(200);
        config(ConfigResource.Type.BROKER, "1", "replica.alter.log.dirs.io.max.bytes.per.second", "300");
        assertThat(managers.alterLogDirs().upperBound()).isEqualTo(300);

        config(ConfigResource.Type.TOPIC, "t", "leader.replication.throttled.replicas", "0:1,1:2");
        assertThat(managers.leader().isThrottled(new TopicPartition("t", 0))).isTrue();
        assertThat(managers.leader().isThrottled(new TopicPartition("t", 1))).isFalse();
        config(ConfigResource.Type.TOPIC, "t", "leader.replication.throttled.replicas", "*");
        assertThat(managers.leader().isThrottled(new TopicPartition("t", 1))).isTrue();
        config(ConfigResource.Type.TOPIC, "t", "leader.replication.throttled.replicas", null);
        assertThat(managers.leader().isThrottled(new TopicPartition("t", 1))).isFalse();
    }

    private double bound() {
        return managers.produce().quota(who.principal, who.clientId()).bound();
    }

    private static ThrottleCallback callback(List<String> events) {
        return new ThrottleCallback() {
            @Override
            public void startThrottling() {
                events.add("start");
            }

            @Override
            public void endThrottling() {
                events.add("end");
            }
        };
    }

    private void quota(String key, @Nullable Double value, @Nullable String... entity) {
        List<ClientQuotaRecord.EntityData> parts = new ArrayList<>();
        for (int i = 0; i < entity.length; i += 2) {
            parts.add(
                    new ClientQuotaRecord.EntityData().setEntityType(entity[i]).setEntityName(entity[i + 1]));
        }
        MetadataDelta delta = new MetadataDelta.Builder().setImage(image).build();
        delta.replay(new ClientQuotaRecord()
                .setEntity(parts)
                .setKey(key)
                .setValue(value == null ? 0 : value)
                .setRemove(value == null));
        follow(delta);
    }

    private void config(ConfigResource.Type type, String name, String key, @Nullable String value) {
        MetadataDelta delta = new MetadataDelta.Builder().setImage(image).build();
        delta.replay(new ConfigRecord()
                .setResourceType(type.id())
                .setResourceName(name)
                .setName(key)
                .setValue(value));
        follow(delta);
    }

    private void follow(MetadataDelta delta) {
        image = delta.apply(MetadataProvenance.EMPTY);
        subscriber.follow(delta, image);
    }
}
