/** Offset validation and error mapping for the transaction handlers. */
@NullMarked
package io.gregor.handlers.transactions.internal;

import org.jspecify.annotations.NullMarked;
