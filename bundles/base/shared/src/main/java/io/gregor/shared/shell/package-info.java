/** What the commands of the shell and of the shipped plugins declare for the manual. */
@NullMarked
package io.gregor.shared.shell;

import org.jspecify.annotations.NullMarked;
