/** Checks bytes against a schema in JSON Schema, Avro or Protobuf, with bounded work. */
@NullMarked
package io.gregor.contracts.format;

import org.jspecify.annotations.NullMarked;
