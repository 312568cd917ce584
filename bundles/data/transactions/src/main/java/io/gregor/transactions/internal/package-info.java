/**
 * The transaction coordinator on Kafka's coordinator runtime: transition rules, the state log, markers and
 * verification. Start at {@code TransactionCoordinatorService}. Request parsing and authorization belong to the
 * handlers.
 */
@NullMarked
package io.gregor.transactions.internal;

import org.jspecify.annotations.NullMarked;
