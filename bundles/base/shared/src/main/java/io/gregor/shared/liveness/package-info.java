/** The signs by which a controller tells whether a broker's process lives. */
@NullMarked
package io.gregor.shared.liveness;

import org.jspecify.annotations.NullMarked;
