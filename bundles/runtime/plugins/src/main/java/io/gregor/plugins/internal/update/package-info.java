/**
 * Updates of the distribution while the node runs: comparing two releases, taking over the bundles that differ, and
 * keeping the result for the next start. Jars in {@code deploy/} belong in {@code deploy}.
 */
@NullMarked
package io.gregor.plugins.internal.update;

import org.jspecify.annotations.NullMarked;
