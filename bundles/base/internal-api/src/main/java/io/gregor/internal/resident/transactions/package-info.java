/** What outlives a version of the bundle {@code transactions}. No other bundle imports it. */
@Export
@NullMarked
package io.gregor.internal.resident.transactions;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
