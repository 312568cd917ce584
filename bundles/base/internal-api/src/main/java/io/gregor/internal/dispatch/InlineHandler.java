package io.gregor.internal.dispatch;

import io.gregor.api.Request;
import io.gregor.api.RequestHandler;

/**
 * A handler that a processor may call itself, which saves the hand-over to a handler thread and back. The processor's
 * other connections wait meanwhile, until the transport sees that the call stalls and replaces the thread.
 * Register it as a {@link RequestHandler}. Shared: any thread.
 */
public interface InlineHandler extends RequestHandler {
    /** The most topics or partitions that an inline request may name. */
    int MAX_NAMED = 64;

    /**
     * Whether {@link #handle} needs little time for this request, starts no sync and calls no plugin that may block.
     * The request's bytes are only lent then: they may be in a direct buffer, which is reused when {@code handle}
     * returns. Processor thread; has no effect on the request.
     */
    boolean runsInline(Request request);
}
