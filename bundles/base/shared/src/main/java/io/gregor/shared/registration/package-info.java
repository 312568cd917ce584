/**
 * Registers changed listeners of a broker or controller with the active controller, over a channel that the caller
 * supplies. Starts no threads.
 */
@NullMarked
package io.gregor.shared.registration;

import org.jspecify.annotations.NullMarked;
