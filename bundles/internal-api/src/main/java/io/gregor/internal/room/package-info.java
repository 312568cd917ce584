/**
 * The shares of the heap for what clients can grow, and the count of what a coordinator holds. Refusing a request is
 * the job of the bundle that serves it.
 */
@Export
@NullMarked
package io.gregor.internal.room;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
