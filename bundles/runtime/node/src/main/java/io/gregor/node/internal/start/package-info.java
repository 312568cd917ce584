/**
 * Starts and stops the node: the order of the steps, fault handling, the metrics registry and the ready block. Uses
 * {@code config} and {@code directory}.
 */
@NullMarked
package io.gregor.node.internal.start;

import org.jspecify.annotations.NullMarked;
