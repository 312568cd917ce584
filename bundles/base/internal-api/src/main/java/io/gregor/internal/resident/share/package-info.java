/** What outlives a version of the bundle {@code share}. No other bundle imports it. */
@Export
@NullMarked
package io.gregor.internal.resident.share;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
