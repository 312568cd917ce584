/** The components with which one node acts on all nodes of the cluster. Nothing here serves clients. */
@NullMarked
package io.gregor.cluster;

import org.jspecify.annotations.NullMarked;
