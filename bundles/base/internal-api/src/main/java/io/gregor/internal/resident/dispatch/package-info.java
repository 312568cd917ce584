/** What outlives a version of the bundle {@code dispatch}. No other bundle imports it. */
@Export
@NullMarked
package io.gregor.internal.resident.dispatch;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
