/**
 * Which thread owns a processor, and its replacement when it stalls. Nothing here knows connections or requests.
 */
@NullMarked
package io.gregor.transport.internal.thread;

import org.jspecify.annotations.NullMarked;
