/**
 * The services of the replication bundle: append, fetch, offset lookup, log directory moves and the state of replicas.
 */
@Export
@NullMarked
package io.gregor.internal.replication;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
