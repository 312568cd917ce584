/** The components that let one port reach every broker. Their implementation is in {@code internal}. */
@NullMarked
package io.gregor.relay;

import org.jspecify.annotations.NullMarked;
