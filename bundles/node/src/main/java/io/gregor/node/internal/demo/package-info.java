/**
 * {@code gregor demo}: a cluster of child processes, its clients, and what the terminal shows of them. A running node
 * loads none of these classes.
 */
@NullMarked
package io.gregor.node.internal.demo;

import org.jspecify.annotations.NullMarked;
