/**
 * The request channel, the handler threads and their idle time. These classes run {@code Work} and know nothing about
 * requests, filters or handlers.
 */
@NullMarked
package io.gregor.dispatch.internal.thread;

import org.jspecify.annotations.NullMarked;
