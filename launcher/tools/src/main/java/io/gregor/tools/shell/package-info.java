/**
 * {@code gregor shell}, the client of a node's shell. It runs with the JDK alone. JLine is on the class path only on a
 * terminal, so only {@code Prompt}, {@code WatchScreen} and the classes that they use may import it.
 */
@NullMarked
package io.gregor.tools.shell;

import org.jspecify.annotations.NullMarked;
