/** For the plugins of the distribution: whom a rule applies to, and whom it has hit. Uses only the public API. */
@NullMarked
package io.gregor.shared.rules;

import org.jspecify.annotations.NullMarked;
