package io.gregor.share.internal;

import io.gregor.internal.replication.Replicas;
import java.util.function.BooleanSupplier;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.server.share.dlq.ShareGroupDLQManager;
import org.apache.kafka.server.share.metrics.ShareGroupMetrics;
import org.apache.kafka.server.share.persister.Persister;
import org.apache.kafka.server.util.timer.Timer;

/**
 * The broker-wide objects that all share partitions use. Immutable.
 *
 * @param lockTimer the timer that expires acquisition locks
 * @param isUpdating whether an update holds the requests
 */
record ShareContext(
        BooleanSupplier isUpdating,
        Replicas replicas,
        Persister persister,
        ShareSettings settings,
        ShareGroupDLQManager deadLetters,
        ShareGroupMetrics metrics,
        Timer lockTimer,
        Time time,
        WakeupQueue wakeups) {}
