/** Finds schemas in a registry with Confluent's REST API. */
@NullMarked
package io.gregor.contracts.registry;

import org.jspecify.annotations.NullMarked;
