/** The plugin {@code balance}: commands store an order, and one broker at a time carries it out. */
@NullMarked
package io.gregor.balance;

import org.jspecify.annotations.NullMarked;
