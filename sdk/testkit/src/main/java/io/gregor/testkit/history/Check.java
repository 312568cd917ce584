package io.gregor.testkit.history;

import java.util.Locale;

/** The kinds of findings. Immutable. */
public enum Check {
    LOST,
    DUPLICATED,
    REORDERED,
    ABORTED_READ,
    PARTIAL_TRANSACTION,
    OFFSET_CHANGED,
    NEVER_WRITTEN,
    NEVER_DELIVERED,
    NOT_COPIED_ONCE,
    DELIVERED_AGAIN,
    HIGH_WATERMARK_WENT_BACK,
    COMMIT_WENT_BACK,
    NOT_REPLICATED,
    RESPONSE_MISSING;

    /** The name in the report, such as {@code aborted read}. */
    public String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
