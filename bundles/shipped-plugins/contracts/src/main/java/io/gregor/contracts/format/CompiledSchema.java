package io.gregor.contracts.format;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.ByteBuffer;

/** A schema that is ready to check bytes. Shared: any thread. */
public interface CompiledSchema {
    /**
     * Checks all bytes, and returns at least the wanted part.
     *
     * @throws Violation if they do not fit
     */
    JsonNode read(byte[] bytes, Wanted wanted, Budget budget);

    /** Consumes what a registry's serializer writes after the schema's id, and returns the part of the schema that it names. */
    default CompiledSchema select(ByteBuffer afterId) {
        return this;
    }
}
