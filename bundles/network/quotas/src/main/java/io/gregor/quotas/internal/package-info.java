/** Wraps Kafka's quota managers and applies metadata changes to them. No components. */
@NullMarked
package io.gregor.quotas.internal;

import org.jspecify.annotations.NullMarked;
