/** Masks, hides and changes JSON records as they are read or written. */
@NullMarked
package io.gregor.transforms;

import org.jspecify.annotations.NullMarked;
