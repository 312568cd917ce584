/** The console in the browser, and its HTTP API. */
@NullMarked
package io.gregor.console;

import org.jspecify.annotations.NullMarked;
