/** The HTTP server, its routes and its limits. */
@NullMarked
package io.gregor.http.internal;

import org.jspecify.annotations.NullMarked;
