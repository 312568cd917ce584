/** What outlives a version of the bundle {@code groups}. No other bundle imports it. */
@Export
@NullMarked
package io.gregor.internal.resident.groups;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
