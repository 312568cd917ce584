package io.gregor.services.internal;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The lease of a task as its state stores it: {@code EPOCH NEXT_SEQUENCE HOLDER} under {@link #KEY}. Immutable.
 *
 * @param nextSequence the producer sequence of the batch that may follow this record's
 * @param holder the node's id and a random text for each claim, or {@link #NOBODY}
 */
record LeaseRecord(long epoch, int nextSequence, String holder) {
    static final String KEY = "__lease";
    static final String NOBODY = "-";

    /** Of a new topic. */
    static final LeaseRecord NONE = new LeaseRecord(0, 0, NOBODY);

    private static final Pattern FORMAT = Pattern.compile("(\\d{1,18}) (\\d{1,10}) (\\S{1,100})");

    /** Ignores further fields, which a later release may add. */
    static Optional<LeaseRecord> parse(String text) {
        Matcher fields = FORMAT.matcher(text);
        return fields.lookingAt() && Long.parseLong(fields.group(2)) <= Integer.MAX_VALUE
                ? Optional.of(new LeaseRecord(
                        Long.parseLong(fields.group(1)), Integer.parseInt(fields.group(2)), fields.group(3)))
                : Optional.empty();
    }

    String text() {
        return epoch + " " + nextSequence + " " + holder;
    }
}
