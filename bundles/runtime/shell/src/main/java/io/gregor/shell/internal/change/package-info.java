/** What all kinds of change share: previews, progress, and entries in the journal. */
@NullMarked
package io.gregor.shell.internal.change;

import org.jspecify.annotations.NullMarked;
