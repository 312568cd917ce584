/**
 * The components for the transaction coordinator, markers and verification. The implementation is in {@code internal}.
 */
@NullMarked
package io.gregor.transactions;

import org.jspecify.annotations.NullMarked;
