package io.gregor.plugins.internal.switching;

/**
 * The result of a {@link ReadinessCheck}. Immutable.
 *
 * @param reason why it is not ready, on one line; else empty
 * @param advice what to do about it; else empty
 */
public record BundleReadiness(Kind kind, String reason, String advice) {
    /** A bundle is ready, waits for a service that may still be registered or for a configuration, or has failed permanently. */
    public enum Kind {
        READY,
        WAITING,
        UNCONFIGURED,
        FAILED
    }

    static final BundleReadiness READY = new BundleReadiness(Kind.READY, "", "");

    public boolean isReady() {
        return kind == Kind.READY;
    }

    /** Reason and advice on one line; empty if it is ready. */
    public String line() {
        return isReady() ? "" : reason + "; " + advice;
    }

    static BundleReadiness waiting(String reason, String advice) {
        return new BundleReadiness(Kind.WAITING, reason, advice);
    }

    static BundleReadiness failed(String reason, String advice) {
        return new BundleReadiness(Kind.FAILED, reason, advice);
    }
}
