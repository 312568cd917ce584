/** Reads the journals of all nodes as one history of what people did, and shows it. */
@NullMarked
package io.gregor.shell.internal.journal;

import org.jspecify.annotations.NullMarked;
