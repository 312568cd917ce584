/**
 * Request filters: their registry, chains and execution, and the budget, circuit breaker and watchdog that limit a
 * faulty filter. Nothing here knows handlers.
 */
@NullMarked
package io.gregor.dispatch.internal.filter;

import org.jspecify.annotations.NullMarked;
