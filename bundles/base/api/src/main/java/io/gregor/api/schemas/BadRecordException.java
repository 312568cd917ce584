package io.gregor.api.schemas;

/** A record does not fit its layout, or breaks a condition. Only the message may quote the record. Immutable. */
public final class BadRecordException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final String reason;

    /**
     * Creates one without a stack trace.
     *
     * @param reason see {@link #reason}
     * @param message the reason, and perhaps the wrong value
     */
    public BadRecordException(String reason, String message) {
        super(message, null, false, false);
        this.reason = reason;
    }

    /**
     * Says what is wrong, for people who may not read the record.
     *
     * @return such as {@code field=value.amount rule=required}
     */
    public String reason() {
        return reason;
    }
}
