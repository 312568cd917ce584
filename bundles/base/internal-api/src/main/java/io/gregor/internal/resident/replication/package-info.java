/** What outlives a version of the bundle {@code replication}. No other bundle imports it. */
@Export
@NullMarked
package io.gregor.internal.resident.replication;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
