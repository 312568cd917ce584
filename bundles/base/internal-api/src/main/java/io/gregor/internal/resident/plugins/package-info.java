/** What outlives a version of the bundle {@code plugins}. No other bundle imports it. */
@Export
@NullMarked
package io.gregor.internal.resident.plugins;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
