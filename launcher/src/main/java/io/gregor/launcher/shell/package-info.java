/**
 * The client of a node's shell. JLine is on the class path only if it runs on a terminal, so only {@code Prompt},
 * {@code Screen} and the classes that they use may import it.
 */
@NullMarked
package io.gregor.launcher.shell;

import org.jspecify.annotations.NullMarked;
