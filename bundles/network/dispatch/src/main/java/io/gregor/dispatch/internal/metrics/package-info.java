/**
 * Kafka's {@code RequestMetrics}: records completed requests by API and thread, and publishes them as MBeans. The
 * histograms and rates themselves are in {@code jmx}.
 */
@NullMarked
package io.gregor.dispatch.internal.metrics;

import org.jspecify.annotations.NullMarked;
