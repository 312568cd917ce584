/** Decides which settings are secret, and hides their values in messages. */
@NullMarked
package io.gregor.shared.secrets;

import org.jspecify.annotations.NullMarked;
