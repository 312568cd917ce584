package io.gregor.replication.internal.status;

import org.apache.kafka.common.Uuid;

/** One replica in the cluster. The topic id tells it from a replica of a deleted topic of the same name. Immutable. */
record ReplicaId(Uuid topicId, int partition, int brokerId) {}
