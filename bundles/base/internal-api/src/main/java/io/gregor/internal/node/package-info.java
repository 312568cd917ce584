/**
 * The node as other bundles see it: roles, configuration, identity, faults, log levels, readiness and the shares of
 * the heap. {@link EngineThread} creates its threads. No I/O belongs here.
 */
@Export
@NullMarked
package io.gregor.internal.node;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
