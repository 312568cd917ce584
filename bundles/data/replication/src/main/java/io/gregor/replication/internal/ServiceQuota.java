package io.gregor.replication.internal;

import io.gregor.internal.quota.ReplicationQuotas;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.server.quota.ReplicaQuota;
import org.jspecify.annotations.Nullable;

/** One quota of the {@link ReplicationQuotas} service. Nothing is throttled while it is absent. Shared: any thread. */
final class ServiceQuota implements ReplicaQuota {
    private final Supplier<@Nullable ReplicationQuotas> service;
    private final Function<ReplicationQuotas, ReplicaQuota> quota;

    ServiceQuota(Supplier<@Nullable ReplicationQuotas> service, Function<ReplicationQuotas, ReplicaQuota> quota) {
        this.service = service;
        this.quota = quota;
    }

    @Override
    public boolean isQuotaExceeded() {
        ReplicationQuotas present = service.get();
        return present != null && quota.apply(present).isQuotaExceeded();
    }

    @Override
    public boolean isThrottled(TopicPartition partition) {
        ReplicationQuotas present = service.get();
        return present != null && quota.apply(present).isThrottled(partition);
    }

    @Override
    public void record(long bytes) {
        ReplicationQuotas present = service.get();
        if (present != null) {
            quota.apply(present).record(bytes);
        }
    }
}
