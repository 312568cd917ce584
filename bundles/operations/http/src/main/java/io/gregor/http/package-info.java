/** Serves HTTP for probes and for the handlers of other bundles. */
@NullMarked
package io.gregor.http;

import org.jspecify.annotations.NullMarked;
