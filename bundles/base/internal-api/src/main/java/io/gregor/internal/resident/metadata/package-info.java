/** What outlives a version of the bundle {@code metadata}. No other bundle imports it. */
@Export
@NullMarked
package io.gregor.internal.resident.metadata;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
