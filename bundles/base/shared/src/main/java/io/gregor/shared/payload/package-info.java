/** The JSON in calls between nodes. */
@NullMarked
package io.gregor.shared.payload;

import org.jspecify.annotations.NullMarked;
