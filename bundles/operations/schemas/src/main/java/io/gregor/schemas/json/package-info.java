/** Two readers of the tokens of JSON: a quick one that only accepts, and Jackson. */
@NullMarked
package io.gregor.schemas.json;

import org.jspecify.annotations.NullMarked;
