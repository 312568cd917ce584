/** Who a user is, and what they may see and change. Knows no HTTP. */
@NullMarked
package io.gregor.console.internal.access;

import org.jspecify.annotations.NullMarked;
