/** Makes users' text safe to print, for the shell and the tools. Formats nothing else. */
@Export
@NullMarked
package io.gregor.internal.text;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
