/** What outlives a version of the bundle {@code quotas}. No other bundle imports it. */
@Export
@NullMarked
package io.gregor.internal.resident.quotas;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
