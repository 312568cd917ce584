/** The commands about nodes, their drains and their loggers. */
@NullMarked
package io.gregor.shell.internal.node;

import org.jspecify.annotations.NullMarked;
