/** Finds what a mistyped name was meant to be. */
@NullMarked
package io.gregor.shared.spelling;

import org.jspecify.annotations.NullMarked;
