package io.gregor.internal.request;

/** What the processor must do with a connection after dispatch has inspected a frame. */
public enum FrameResult {
    /** A request is queued: the connection is muted until its response. */
    QUEUED,
    /**
     * The frame belongs to the authenticator (KIP-368): hand it over, from its first byte; the buffer is not released.
     */
    REAUTHENTICATE,
    /** Bad bytes, an API that is not served here, or an expired session: the connection is closed. */
    CLOSE
}
