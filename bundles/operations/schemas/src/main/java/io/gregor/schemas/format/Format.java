package io.gregor.schemas.format;

import java.util.Map;

/** The languages of schemas, by their names in a registry. */
public enum Format {
    JSON,
    AVRO,
    PROTOBUF;

    /**
     * Compiles a schema. It reads no file and no address.
     *
     * @param references the texts of the schemas that it names, by those names, each after the ones that it needs
     * @param message for Protobuf, the name of the message; empty for the first
     * @throws IllegalArgumentException with the line of the mistake
     */
    public CompiledSchema compile(String text, Map<String, String> references, String message) {
        try {
            return switch (this) {
                case JSON -> JsonSchema.compile(text, references);
                case AVRO -> AvroSchema.compile(text, references);
                case PROTOBUF -> ProtobufSchema.compile(text, references, message);
            };
        } catch (StackOverflowError endless) {
            throw new IllegalArgumentException(
                    "the schema is nested too deeply, or refers to itself without end", endless);
        }
    }
}
