/** Reads the node's metrics, names them and writes the page. Nothing here knows HTTP or OSGi. */
@NullMarked
package io.gregor.prometheus.internal;

import org.jspecify.annotations.NullMarked;
