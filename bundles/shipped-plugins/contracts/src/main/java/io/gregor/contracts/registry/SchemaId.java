package io.gregor.contracts.registry;

import io.gregor.contracts.format.CompiledSchema;
import io.gregor.contracts.format.Violation;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** What a record claims: a version of a subject, by its id or else its GUID. Immutable. */
public record SchemaId(String subject, int id, @Nullable UUID guid) {
    /** Consumes the magic byte and the id, at the start of a payload or of a header. */
    public static SchemaId read(String subject, ByteBuffer bytes) {
        int magic = bytes.hasRemaining() ? bytes.get() : -1;
        if (magic == 0 && bytes.remaining() >= Integer.BYTES && bytes.getInt(bytes.position()) >= 0) {
            return new SchemaId(subject, bytes.getInt(), null);
        }
        if (magic == 1 && bytes.remaining() >= 2 * Long.BYTES) {
            return new SchemaId(subject, 0, new UUID(bytes.getLong(), bytes.getLong()));
        }
        throw new Violation(
                "", "subject: must have the id of a schema of " + subject + "; use the registry's serializer");
    }

    String path() {
        return guid == null ? "/schemas/ids/" + id : "/schemas/guids/" + guid;
    }

    /** Stands in for a schema that the subject does not have. */
    CompiledSchema foreign() {
        return (bytes, wanted, budget) -> {
            throw new Violation(
                    "",
                    "subject: schema " + Objects.toString(guid, Integer.toString(id)) + " must be a version of "
                            + subject);
        };
    }
}
