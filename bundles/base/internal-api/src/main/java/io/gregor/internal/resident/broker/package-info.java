/** What outlives a version of the bundle {@code broker}. No other bundle imports it. */
@Export
@NullMarked
package io.gregor.internal.resident.broker;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
