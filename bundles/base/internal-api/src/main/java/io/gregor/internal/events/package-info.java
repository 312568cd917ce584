/** The events that wait for plugins' listeners. The threads that deliver them belong in {@code services}. */
@Export
@NullMarked
package io.gregor.internal.events;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
