/** What the commands know about the settings of one listener. */
@NullMarked
package io.gregor.shell.internal.listener;

import org.jspecify.annotations.NullMarked;
