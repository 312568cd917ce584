/**
 * The services of the replication bundle: append, fetch, offset lookup, log directory moves and the state of replicas.
 * Also two classes that several bundles share: {@code CoordinatorWriter} and {@code TicklessTimer}.
 */
@Export
@NullMarked
package io.gregor.internal.replication;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
