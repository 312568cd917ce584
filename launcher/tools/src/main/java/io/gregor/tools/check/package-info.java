/**
 * {@code gregor check} and its steps, which only read. The rules of a start are in the package {@code config} of the
 * bundle {@code node}.
 */
@NullMarked
package io.gregor.tools.check;

import org.jspecify.annotations.NullMarked;
