/** What outlives a version of the bundle {@code controller}. No other bundle imports it. */
@Export
@NullMarked
package io.gregor.internal.resident.controller;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
