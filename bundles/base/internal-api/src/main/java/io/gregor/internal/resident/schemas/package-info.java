/** What outlives a version of the bundle {@code schemas}. No other bundle imports it. */
@Export
@NullMarked
package io.gregor.internal.resident.schemas;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
