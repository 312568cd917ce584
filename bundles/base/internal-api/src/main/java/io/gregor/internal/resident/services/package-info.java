/** What outlives a version of the bundle {@code services}. No other bundle imports it. */
@Export
@NullMarked
package io.gregor.internal.resident.services;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
