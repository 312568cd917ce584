package io.gregor.internal.quota;

import org.apache.kafka.server.quota.ReplicaQuota;

/**
 * The replication throttles (KIP-73, KIP-113), kept up to date with the metadata. Broker settings give the rates, and
 * topic settings name the throttled replicas. A service with the property {@code role}. Shared: any thread; nothing
 * blocks.
 *
 * @param leader limits what this broker sends to followers: {@code leader.replication.throttled.rate}
 * @param follower limits what this broker fetches: {@code follower.replication.throttled.rate}
 * @param alterLogDirs limits moves between log directories: {@code replica.alter.log.dirs.io.max.bytes.per.second}
 */
public record ReplicationQuotas(ReplicaQuota leader, ReplicaQuota follower, ReplicaQuota alterLogDirs) {}
