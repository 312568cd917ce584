/** Response builders, request checks and quota accounting for the handlers that read and write records. */
@NullMarked
package io.gregor.handlers.data.internal;

import org.jspecify.annotations.NullMarked;
