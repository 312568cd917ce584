/** Reads, writes and searches the records of a topic. */
@NullMarked
package io.gregor.shell.internal.search;

import org.jspecify.annotations.NullMarked;
