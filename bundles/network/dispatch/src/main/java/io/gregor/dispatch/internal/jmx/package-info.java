/** Histograms, rates and MBeans that look like Kafka's in JMX. Nothing here knows requests. */
@NullMarked
package io.gregor.dispatch.internal.jmx;

import org.jspecify.annotations.NullMarked;
