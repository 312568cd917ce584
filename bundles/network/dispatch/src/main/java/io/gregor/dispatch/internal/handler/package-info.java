/**
 * Handler services: which one serves each API key, how a replaced one drains, and where requests are parked while one
 * is missing. The handlers themselves are in other bundles.
 */
@NullMarked
package io.gregor.dispatch.internal.handler;

import org.jspecify.annotations.NullMarked;
