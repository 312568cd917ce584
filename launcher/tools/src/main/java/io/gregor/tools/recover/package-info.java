/** {@code gregor recover}, which rebuilds a quorum from one copy of the metadata. */
@NullMarked
package io.gregor.tools.recover;

import org.jspecify.annotations.NullMarked;
