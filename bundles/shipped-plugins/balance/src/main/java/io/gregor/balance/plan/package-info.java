/** Decides what moves where. It does no I/O. */
@NullMarked
package io.gregor.balance.plan;

import org.jspecify.annotations.NullMarked;
