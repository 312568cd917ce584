package io.gregor.api.schemas;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * How the keys or the values of records are encoded. Immutable.
 *
 * @param kind where the schema comes from
 * @param schema its text, if the kind has one
 * @param imports the texts of the schemas that it names, by those names; for Avro, each after the ones that it needs
 * @param subjects those of {@link Kind#SUBJECTS}
 * @param message the message of Protobuf; if empty, the schema's first, or whichever a record names
 */
public record Layout(Kind kind, String schema, Map<String, String> imports, List<String> subjects, String message) {
    /** As the topic's contract says. Without a schema of Avro or Protobuf there, as {@link #DETECTED}. */
    public static final Layout OF_TOPIC = new Layout(Kind.OF_TOPIC, "", Map.of(), List.of(), "");

    /** As each record shows: by a registry's id, by an envelope, or else JSON. A key whose fields nobody reads is text. */
    public static final Layout DETECTED = new Layout(Kind.DETECTED, "", Map.of(), List.of(), "");

    /** JSON without a duplicate name. A schema id before it is passed over, and an envelope is an object like any other. */
    public static final Layout PLAIN_JSON = new Layout(Kind.PLAIN_JSON, "", Map.of(), List.of(), "");

    /** Where the schema comes from. */
    public enum Kind {
        /** See {@link Layout#OF_TOPIC}. */
        OF_TOPIC,
        /** See {@link Layout#DETECTED}. */
        DETECTED,
        /** See {@link Layout#PLAIN_JSON}. */
        PLAIN_JSON,
        /** JSON without a schema id, under the given JSON Schema. */
        JSON,
        /** JsonConverter's envelope, whose payload is under the given JSON Schema. */
        JSON_ENVELOPE,
        /** Avro without a schema id, under the given schema. */
        AVRO,
        /** Protobuf without a schema id, under the given schema. */
        PROTOBUF,
        /** Each record names a version of one of the subjects, as Confluent's serializers write it. */
        SUBJECTS
    }

    /** Copies the imports and the subjects. */
    public Layout {
        imports = Collections.unmodifiableMap(new LinkedHashMap<>(imports));
        subjects = List.copyOf(subjects);
    }

    /**
     * Gives the layout of records without a schema id.
     *
     * @param kind one that has a schema
     * @param schema its text, which names no other
     * @return the layout
     */
    public static Layout of(Kind kind, String schema) {
        return new Layout(kind, schema, Map.of(), List.of(), "");
    }

    /**
     * Gives the layout of records that must name a schema of the registry.
     *
     * @param subjects at least one
     * @return the layout
     */
    public static Layout ofSubjects(List<String> subjects) {
        return new Layout(Kind.SUBJECTS, "", Map.of(), subjects, "");
    }
}
