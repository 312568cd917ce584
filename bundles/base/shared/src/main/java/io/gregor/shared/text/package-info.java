/** Makes users' text safe to print, for the shell and the tools. Formats nothing else. */
@NullMarked
package io.gregor.shared.text;

import org.jspecify.annotations.NullMarked;
