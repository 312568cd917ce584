/** Collects client metrics (KIP-714) while a plugin receives them. */
@NullMarked
package io.gregor.telemetry;

import org.jspecify.annotations.NullMarked;
