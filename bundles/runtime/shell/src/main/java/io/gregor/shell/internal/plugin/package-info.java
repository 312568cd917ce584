/** The commands that show, try and roll out plugins. */
@NullMarked
package io.gregor.shell.internal.plugin;

import org.jspecify.annotations.NullMarked;
