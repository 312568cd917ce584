package io.gregor.api.schemas;

import java.util.List;
import java.util.Optional;
import org.osgi.annotation.versioning.ProviderType;

/**
 * A record under a {@link Reading}. Each method throws a {@link BadRecordException} if the record is not of the expected
 * form, and an {@link UndecidedException} if the cause lies elsewhere. Owned by the thread that has its batch.
 */
@ProviderType
public interface TypedRecord {
    /** Checks that the key and the value fit their layouts, and that each condition is true. A tombstone passes. */
    void check();

    /**
     * Evaluates the conditions. One that reads a missing field makes the record bad.
     *
     * @return whether all are true
     */
    boolean matches();

    /**
     * Looks in the value's bytes for a text that a condition compares a field with, which is far cheaper than {@link #matches}.
     * It throws nothing, and does not check that the record is well formed.
     *
     * @return false only if {@link #matches} cannot return true
     */
    boolean mayMatch();

    /**
     * Reads a field. Below a list, the path leads to the field of each item.
     *
     * @param path any path; its schema is fetched ahead only if the reading names a field of that part
     * @return each a String, Boolean, Long, Double or BigDecimal; none for a missing field, a null, bytes or a record
     */
    List<Object> values(FieldPath path);

    /**
     * Tells whether a field exists.
     *
     * @param path any path
     * @return whether the record's schema declares it, or a record without a schema has it
     */
    boolean has(FieldPath path);

    /**
     * Finds the fields that the record's schema declares.
     *
     * @param path of the key or the value
     * @return up to 100 paths, in which a name replaces each {@code *} that is not for the keys of a map; none without a schema
     */
    List<FieldPath> declared(FieldPath path);

    /**
     * Prepares the reading's mask. All other bytes of the record stay as they are.
     *
     * @return what changes the record; empty if it has none of the fields
     */
    Optional<Runnable> mask();

    /**
     * Shows a key or a value.
     *
     * @param part not the headers
     * @return all its fields in JSON, with bytes in Base64
     */
    String json(FieldPath.Part part);
}
