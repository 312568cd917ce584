package io.gregor.replication.internal;

import static io.gregor.replication.internal.MetadataRecords.change;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.apache.kafka.common.metrics.Quota;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The follower is outside the ISR and behind the high watermark, and other traffic has used up its rate. */
class FollowerThrottleTest extends FetcherFixture {
    @BeforeEach
    void fallUnderMinIsr() {
        quota.markThrottled(A.topic(), List.of(0));
        quota.updateQuota(Quota.upperBound(1));
        quota.record(1_000_000);
        produce(A, "a");
        follower.configure(A, Map.of("min.insync.replicas", "2"));
    }

    @Test
    void aReplicaThatMinIsrNeedsIsNotThrottled() {
        follow(A);
        fetch(2);

        assertThat(content(follower, A)).isEqualTo("5a");
    }

    @Test
    void anAddingReplicaIsStillThrottled() {
        follower.apply(change(A).setAddingReplicas(List.of(TestBroker.ID)));

        follow(A);
        fetch(2);

        assertThat(content(follower, A)).isEmpty();
    }
}
