/**
 * The seam between transport and dispatch: frames go in, responses come back. Also the quota and forwarding methods of
 * a request, for our own handlers.
 */
@Export
@NullMarked
package io.gregor.internal.request;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
