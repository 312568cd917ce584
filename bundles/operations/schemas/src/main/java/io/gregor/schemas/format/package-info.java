/** Checks, reads and masks bytes in JSON, Avro and Protobuf, with bounded work. */
@NullMarked
package io.gregor.schemas.format;

import org.jspecify.annotations.NullMarked;
