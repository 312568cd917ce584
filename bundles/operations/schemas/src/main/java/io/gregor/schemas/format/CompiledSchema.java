package io.gregor.schemas.format;

import com.fasterxml.jackson.databind.JsonNode;
import io.gregor.schemas.search.SoughtText;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A schema that is ready to read and mask bytes. Its methods throw a {@link Violation}. Shared: any thread. */
public interface CompiledSchema {
    /** Checks all bytes, and returns at least the wanted part. */
    JsonNode read(byte[] bytes, Wanted wanted, Budget budget);

    /** The bytes with these fields replaced; null if they have none of them. */
    byte @Nullable [] mask(byte[] bytes, PathTree fields, Replacer replacer, Budget budget);

    Shape shape();

    /** Returns false only if {@link #read} would surely not give the field this text. It does not check the bytes. */
    default boolean mayHold(byte[] bytes, SoughtText text) {
        return true;
    }

    /** Consumes what a registry's serializer writes after the schema's id, and returns the part of the schema that it names. */
    default CompiledSchema select(ByteBuffer afterId) {
        return this;
    }

    /** The name of its message of Protobuf, or empty. */
    default String message() {
        return "";
    }

    /** Whether its message has this name, with or without the package. */
    default boolean isMessage(String name) {
        return ("." + message()).endsWith("." + name);
    }

    /** The message of that full name in the same file; this one if there is none. */
    default CompiledSchema sibling(String message) {
        return this;
    }

    /** The shapes of the kinds of records that its file has: for Protobuf, each message at the top. */
    default List<Shape> kinds() {
        return List.of(shape());
    }

    /** The kinds of rules that the schema carries and that nobody checks here. */
    default List<String> uncheckedRules() {
        return List.of();
    }

    /** The mistake for which it can check no record. It still has a shape, and masks. */
    default Optional<String> mistake() {
        return Optional.empty();
    }
}
