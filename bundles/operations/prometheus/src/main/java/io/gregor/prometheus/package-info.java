/** Serves the metrics in the formats of Prometheus. */
@NullMarked
package io.gregor.prometheus;

import org.jspecify.annotations.NullMarked;
