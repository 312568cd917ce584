/** Delivers the node's events to plugins' listeners. The bundles in which the events happen publish them. */
@NullMarked
package io.gregor.services.events;

import org.jspecify.annotations.NullMarked;
