/** Turns the counters of transport and dispatch into rates, and keeps ten minutes of them. Knows no HTTP. */
@NullMarked
package io.gregor.console.internal.flow;

import org.jspecify.annotations.NullMarked;
