/** Offers {@link io.gregor.api.schemas.TypedRecords} to plugins. */
@NullMarked
package io.gregor.schemas;

import org.jspecify.annotations.NullMarked;
