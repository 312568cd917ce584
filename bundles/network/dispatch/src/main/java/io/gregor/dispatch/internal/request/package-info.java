/**
 * A request and its parts, from the parsed frame to the written response, with throttling, the request log and the
 * audit log. Start at {@code DispatchedRequest}. Filters and handlers are known here only through interfaces.
 */
@NullMarked
package io.gregor.dispatch.internal.request;

import org.jspecify.annotations.NullMarked;
