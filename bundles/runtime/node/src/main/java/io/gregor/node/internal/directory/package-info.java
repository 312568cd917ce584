/**
 * Formats and verifies log directories, at start-up and for {@code gregor format}. The logs inside them belong to the
 * {@code storage} bundle.
 */
@NullMarked
package io.gregor.node.internal.directory;

import org.jspecify.annotations.NullMarked;
