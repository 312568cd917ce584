/**
 * Copies the logs of other brokers to the followers on this broker. Start at {@code ReplicaFetcherManager}.
 */
@NullMarked
package io.gregor.replication.internal.fetcher;

import org.jspecify.annotations.NullMarked;
