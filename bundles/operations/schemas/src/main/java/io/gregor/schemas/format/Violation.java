package io.gregor.schemas.format;

/** Why a record does not fit its schema, or breaks a condition. Only the message may quote the record. Immutable. */
public final class Violation extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final String field;
    private final String rule;
    private final String quote;

    /** The field is relative to the value that is being checked, such as {@code .items[2]}. */
    public Violation(String field, String rule) {
        this(field, rule, "");
    }

    Violation(String field, String rule, String quote) {
        super(null, null, false, false);
        this.field = field;
        this.rule = rule;
        this.quote = quote;
    }

    /** The same as the enclosing value sees it. */
    public Violation in(String parent) {
        return new Violation(parent + field, rule, quote);
    }

    /** The field and the rule, in the contract's words alone. */
    public String reason() {
        return "field=" + field + " rule=" + rule;
    }

    @Override
    public String getMessage() {
        return quote.isEmpty() ? reason() : reason() + ": " + quote;
    }
}
