/** The counters, gauges and timings of a plugin: reference {@link io.gregor.api.metrics.PluginMetrics}. */
@Export
@Version("1.0.0")
@NullMarked
package io.gregor.api.metrics;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
