/**
 * {@code gregor format}: its arguments, risks and reports. What a start does too, such as formatting an empty directory,
 * is in the package {@code directory} of the bundle {@code node}.
 */
@NullMarked
package io.gregor.tools.format;

import org.jspecify.annotations.NullMarked;
