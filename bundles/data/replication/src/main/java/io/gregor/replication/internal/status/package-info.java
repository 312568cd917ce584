/**
 * Tells an operator which replicas of the cluster are out of sync and why, and how far reassignments are. Start at
 * {@code ClusterReplicas}. Nothing here changes a replica, has a thread or runs on the path of a request.
 */
@NullMarked
package io.gregor.replication.internal.status;

import org.jspecify.annotations.NullMarked;
