/** {@code gregor demo}: a cluster of child processes, its clients, and what the terminal shows of them. */
@NullMarked
package io.gregor.tools.demo;

import org.jspecify.annotations.NullMarked;
