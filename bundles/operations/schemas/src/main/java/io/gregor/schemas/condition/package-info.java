/** Conditions in CEL over the fields of a record. */
@NullMarked
package io.gregor.schemas.condition;

import org.jspecify.annotations.NullMarked;
