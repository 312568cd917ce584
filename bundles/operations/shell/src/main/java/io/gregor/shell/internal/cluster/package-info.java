/** Formats what all nodes of the cluster have reported. Asking them belongs to the cluster bundle. */
@NullMarked
package io.gregor.shell.internal.cluster;

import org.jspecify.annotations.NullMarked;
