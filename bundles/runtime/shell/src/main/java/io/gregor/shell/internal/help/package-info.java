/** The commands for help and completion. */
@NullMarked
package io.gregor.shell.internal.help;

import org.jspecify.annotations.NullMarked;
