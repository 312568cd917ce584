/** What outlives a version of the bundle {@code storage}. No other bundle imports it. */
@Export
@NullMarked
package io.gregor.internal.resident.storage;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
