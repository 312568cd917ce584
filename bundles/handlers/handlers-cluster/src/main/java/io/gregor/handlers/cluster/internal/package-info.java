/** Builds the responses that describe a node and its cluster, and caches them per metadata image. */
@NullMarked
package io.gregor.handlers.cluster.internal;

import org.jspecify.annotations.NullMarked;
