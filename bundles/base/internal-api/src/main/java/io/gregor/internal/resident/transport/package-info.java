/** What outlives a version of the bundle {@code transport}. No other bundle imports it. */
@Export
@NullMarked
package io.gregor.internal.resident.transport;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
