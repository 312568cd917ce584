/**
 * Building blocks of the network metrics: names, windowed counters without locks, and a rate-limited log. It uses no
 * other package of the bundle. Each metric is registered beside the class that it measures.
 */
@NullMarked
package io.gregor.transport.internal.metrics;

import org.jspecify.annotations.NullMarked;
