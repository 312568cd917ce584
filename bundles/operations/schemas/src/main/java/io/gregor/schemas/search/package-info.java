/** Rules out records by their bytes, so that a search need not decode them. */
@NullMarked
package io.gregor.schemas.search;

import org.jspecify.annotations.NullMarked;
