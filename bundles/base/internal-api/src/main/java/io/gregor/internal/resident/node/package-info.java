/** What outlives a version of the bundle {@code node}. No other bundle imports it. */
@Export
@NullMarked
package io.gregor.internal.resident.node;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
