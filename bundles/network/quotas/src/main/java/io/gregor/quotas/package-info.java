/** The component that registers the quota services of a role. Their implementation is in {@code internal}. */
@NullMarked
package io.gregor.quotas;

import org.jspecify.annotations.NullMarked;
