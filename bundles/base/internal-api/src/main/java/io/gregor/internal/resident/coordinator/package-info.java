/** How Kafka's coordinator runtime reads and writes replicas. It outlives {@code groups} and {@code transactions}. */
@Export
@NullMarked
package io.gregor.internal.resident.coordinator;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
