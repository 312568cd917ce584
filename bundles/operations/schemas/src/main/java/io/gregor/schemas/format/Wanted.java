package io.gregor.schemas.format;

import io.gregor.schemas.json.JsonTokens;
import java.util.HashSet;
import java.util.Set;

/** The fields at the top of a key or value that somebody reads after the check. Building the others would cost most of it. Immutable. */
public record Wanted(boolean isAll, Set<String> fields) {
    public static final Wanted NOTHING = new Wanted(false, Set.of());
    public static final Wanted ALL = new Wanted(true, Set.of());

    public boolean isNothing() {
        return !isAll && fields.isEmpty();
    }

    /** The {@link JsonTokens#initials} of the names that it {@link #has}. */
    long initials() {
        return isAll ? JsonTokens.ANY_INITIAL : JsonTokens.initials(fields);
    }

    /** A name with dots counts as its first part. */
    boolean has(String field) {
        if (isAll || fields.contains(field)) {
            return true;
        }
        int dot = field.indexOf('.');
        return dot >= 0 && fields.contains(field.substring(0, dot));
    }

    public Wanted and(Wanted other) {
        Set<String> both = new HashSet<>(fields);
        both.addAll(other.fields);
        return new Wanted(isAll || other.isAll, both);
    }
}
