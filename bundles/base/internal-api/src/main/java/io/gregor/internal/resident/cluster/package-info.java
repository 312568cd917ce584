/** What outlives a version of the bundle {@code cluster}. No other bundle imports it. */
@Export
@NullMarked
package io.gregor.internal.resident.cluster;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
