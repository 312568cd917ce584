/** The shell's framework: declares, parses and runs commands. It knows none of their subjects. */
@NullMarked
package io.gregor.shell.internal.command;

import org.jspecify.annotations.NullMarked;
