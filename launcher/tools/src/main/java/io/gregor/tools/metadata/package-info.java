/** Reads the metadata log of a node that may not run. */
@NullMarked
package io.gregor.tools.metadata;

import org.jspecify.annotations.NullMarked;
