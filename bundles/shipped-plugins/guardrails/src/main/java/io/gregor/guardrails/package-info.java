/** Observes, throttles or refuses the requests of careless clients. */
@NullMarked
package io.gregor.guardrails;

import org.jspecify.annotations.NullMarked;
