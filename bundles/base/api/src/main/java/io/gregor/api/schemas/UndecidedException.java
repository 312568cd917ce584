package io.gregor.api.schemas;

/** A record cannot be judged, although it may be good. The message quotes nothing of it but a schema's id. Immutable. */
public final class UndecidedException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final Why why;

    /** What stands in the way. */
    public enum Why {
        /** The schema is not there yet, or the registry does not respond. A later attempt can succeed. */
        UNAVAILABLE,
        /** The batch has taken too much work, or names too many new schemas. A smaller one can succeed. */
        BATCH_TOO_LARGE,
        /** The registry has a schema that the node cannot compile. */
        UNUSABLE_SCHEMA,
        /** The schema lacks a masked field that an earlier one had, which may therefore have another name now. */
        LOST_FIELD
    }

    /**
     * Creates one without a stack trace.
     *
     * @param why the kind of obstacle
     * @param message names the subject, schema or field
     */
    public UndecidedException(Why why, String message) {
        super(message, null, false, false);
        this.why = why;
    }

    /**
     * Tells whether to try again.
     *
     * @return the kind of obstacle
     */
    public Why why() {
        return why;
    }
}
