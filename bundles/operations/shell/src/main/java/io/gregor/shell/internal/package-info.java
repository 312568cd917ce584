/**
 * Runs commands, parses arguments, builds edits and formats output. The commands are in the parent package.
 */
@NullMarked
package io.gregor.shell.internal;

import org.jspecify.annotations.NullMarked;
