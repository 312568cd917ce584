package io.gregor.api.schemas;

import java.util.List;

/**
 * What a plugin reads of records. Begin with {@link #OF_TOPIC} or {@link #of}. Immutable.
 *
 * @param key how keys are encoded
 * @param value how values are encoded
 * @param conditions in CEL, over {@code key}, {@code value}, {@code headers}, {@code timestamp}, {@code now} and {@code
 *     principal}; {@code {user}} is the principal's name
 * @param fields what will be passed to {@link TypedRecord#values}
 * @param mask for {@link TypedRecord#mask}
 * @param hasPresence whether conditions tell set fields from unset ones as their schema does. If false, {@code has} is true
 *     of a null of Avro and of a default of proto3, and another unset field of Protobuf has no default
 */
public record Reading(
        Layout key, Layout value, List<String> conditions, List<FieldPath> fields, Mask mask, boolean hasPresence) {
    /** Reads nothing yet, of records as their topic has them. */
    public static final Reading OF_TOPIC = of(Layout.OF_TOPIC, Layout.OF_TOPIC);

    /** Copies the lists. */
    public Reading {
        conditions = List.copyOf(conditions);
        fields = List.copyOf(fields);
    }

    /**
     * Gives a reading without conditions, fields or a mask.
     *
     * @param key how keys are encoded
     * @param value how values are encoded
     * @return the reading
     */
    public static Reading of(Layout key, Layout value) {
        return new Reading(key, value, List.of(), List.of(), Mask.NONE, true);
    }

    /**
     * Replaces the conditions.
     *
     * @param texts each of up to 4,000 characters
     * @return a copy
     */
    public Reading withConditions(List<String> texts) {
        return new Reading(key, value, texts, fields, mask, hasPresence);
    }

    /**
     * Replaces the fields.
     *
     * @param paths those that will be read
     * @return a copy
     */
    public Reading withFields(List<FieldPath> paths) {
        return new Reading(key, value, conditions, paths, mask, hasPresence);
    }

    /**
     * Replaces the mask.
     *
     * @param next the mask
     * @return a copy
     */
    public Reading withMask(Mask next) {
        return new Reading(key, value, conditions, fields, next, hasPresence);
    }

    /**
     * Switches {@link #hasPresence} off.
     *
     * @return a copy
     */
    public Reading withoutPresence() {
        return new Reading(key, value, conditions, fields, mask, false);
    }
}
