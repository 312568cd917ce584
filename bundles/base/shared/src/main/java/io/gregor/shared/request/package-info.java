/** Lets a handler respond when a future completes. */
@NullMarked
package io.gregor.shared.request;

import org.jspecify.annotations.NullMarked;
