/** Finds schemas in a registry with Confluent's REST API. */
@NullMarked
package io.gregor.schemas.registry;

import org.jspecify.annotations.NullMarked;
