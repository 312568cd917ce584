/** What operators and supervisors ask of a running node: whether it is ready, and to drain it. */
@NullMarked
package io.gregor.node.internal.operate;

import org.jspecify.annotations.NullMarked;
