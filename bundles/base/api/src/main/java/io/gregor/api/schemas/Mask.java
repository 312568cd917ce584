package io.gregor.api.schemas;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.config.types.Password;

/**
 * Which fields to replace, and with what. Under a schema, each keeps its type. A masked record or list has each of its
 * fields or items replaced, and a masked map is emptied. Immutable.
 *
 * @param paths the fields; a text on the way to one is replaced too, since it could be JSON with that field
 * @param guesses fields that may have been meant as well; a record need not be readable for their sake
 * @param replacement what a field becomes
 * @param renames when a schema that lacks one of the paths is a danger
 */
public record Mask(List<FieldPath> paths, List<FieldPath> guesses, Replacement replacement, Renames renames) {
    /** Changes nothing. */
    public static final Mask NONE = of(List.of(), new Fixed(""));

    /** What a masked field becomes. Where that does not fit the field's type, it becomes zero, false or the first symbol. */
    public sealed interface Replacement {}

    /**
     * The same value for each record.
     *
     * @param text also for a number or an enum, if it is one of those
     */
    public record Fixed(String text) implements Replacement {}

    /** Null, or an unset field of Protobuf. A text that must not be null becomes {@code ***}. */
    public record Null() implements Replacement {}

    /**
     * The end of a text or an integer. Of one that is no longer than that, nothing is kept.
     *
     * @param count the number of characters or digits, 1 or more
     */
    public record Last(int count) implements Replacement {}

    /**
     * The start of an HMAC-SHA256, so that equal values stay equal: 32 hex digits for a text, and up to 53 bits for an
     * integer.
     *
     * @param key not empty
     */
    public record Hash(Password key) implements Replacement {}

    /**
     * A field that a new schema lacks may have been renamed, so its records get {@link UndecidedException.Why#LOST_FIELD}.
     * For a registry's schema, the earlier versions of its subjects tell whether the field was there.
     *
     * @param acceptedIds the schemas that may lack a field, as may the versions after them
     * @param expectedSinceMs for envelopes and schemas without an id: the record timestamp from which each path must exist
     */
    public record Renames(Set<String> acceptedIds, Map<FieldPath, Long> expectedSinceMs) {
        /** Copies both. */
        public Renames {
            acceptedIds = Set.copyOf(acceptedIds);
            expectedSinceMs = Map.copyOf(expectedSinceMs);
        }
    }

    /** Copies the paths. */
    public Mask {
        paths = List.copyOf(paths);
        guesses = List.copyOf(guesses);
    }

    /**
     * Gives a mask that accepts no loss of a field in a registry.
     *
     * @param paths the fields
     * @param replacement what they become
     * @return the mask
     */
    public static Mask of(List<FieldPath> paths, Replacement replacement) {
        return new Mask(paths, List.of(), replacement, new Renames(Set.of(), Map.of()));
    }
}
