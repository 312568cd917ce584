/** What the root pom adds to bnd. */
@NullMarked
package io.gregor.bnd;

import org.jspecify.annotations.NullMarked;
