/** The nodes of the cluster, and calls between those that run Gregor. Kafka's own requests do not belong here. */
@Export
@NullMarked
package io.gregor.internal.cluster;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
