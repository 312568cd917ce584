package io.gregor.schemas.format;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import io.gregor.schemas.search.SoughtText;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.common.utils.internals.ByteUtils;
import org.jspecify.annotations.Nullable;

/** A message of Protobuf. A field that it does not have is a violation, since almost any bytes would pass otherwise. Immutable. */
record ProtobufSchema(Descriptor type, List<String> uncheckedRules) implements CompiledSchema {
    static ProtobufSchema compile(String text, Map<String, String> references, String message) {
        return compile(new ProtobufFiles(text, references, false), message);
    }

    static ProtobufSchema compile(ProtobufFiles files, String message) {
        FileDescriptor file = files.compile();
        if (file.getMessageTypes().isEmpty()) {
            throw SchemaText.mistake(1, "it has no message");
        }
        return messages(file.getMessageTypes())
                .filter(one -> message.isEmpty() || ("." + one.getFullName()).endsWith("." + message))
                .findFirst()
                .map(one -> new ProtobufSchema(one, files.uncheckedRules()))
                .orElseThrow(() -> new IllegalArgumentException("message=" + message + " must be one of "
                        + file.getMessageTypes().stream()
                                .map(Descriptor::getName)
                                .toList()));
    }

    /** These first, and then those within them. */
    private static Stream<Descriptor> messages(List<Descriptor> level) {
        return Stream.concat(level.stream(), level.stream().flatMap(one -> messages(one.getNestedTypes())));
    }

    /** The serializer writes the number of indexes, and then the message's place at each level. None means the first. */
    @Override
    public CompiledSchema select(ByteBuffer afterId) {
        if (beginsWithName(afterId)) {
            throw new Violation(
                            "",
                            "protobuf: must name its message by indexes after the id, and not by name as Apicurio does")
                    .sound(true);
        }
        try {
            Descriptor chosen = type;
            List<Descriptor> level = type.getFile().getMessageTypes();
            for (int left = ByteUtils.readVarint(afterId); left != 0; left--) {
                chosen = level.get(ByteUtils.readVarint(afterId));
                level = chosen.getNestedTypes();
            }
            return chosen.equals(type) ? this : new ProtobufSchema(chosen, uncheckedRules);
        } catch (RuntimeException unknown) {
            throw new Violation(
                            "",
                            "protobuf: must name a message of its schema by indexes after the id, which"
                                    + " @kafkajs/confluent-schema-registry leaves out")
                    .sound(true);
        }
    }

    /** Apicurio writes a message with the name as its only field, after its length. */
    private static boolean beginsWithName(ByteBuffer bytes) {
        int at = bytes.position();
        return bytes.remaining() > 3
                && bytes.get(at + 1) == '\n'
                && bytes.get(at + 2) > 0
                && bytes.get(at) == bytes.get(at + 2) + 2
                && Character.isLetter(bytes.get(at + 3));
    }

    @Override
    public String message() {
        return type.getFullName();
    }

    @Override
    public CompiledSchema sibling(String message) {
        return messages(type.getFile().getMessageTypes())
                .filter(one -> ("." + one.getFullName()).endsWith("." + message))
                .findFirst()
                .map(one -> new ProtobufSchema(one, uncheckedRules))
                .orElse(this);
    }

    @Override
    public List<Shape> kinds() {
        return type.getFile().getMessageTypes().stream()
                .<Shape>map(ProtobufShape::new)
                .toList();
    }

    @Override
    public Shape shape() {
        return new ProtobufShape(type);
    }

    @Override
    public boolean mayHold(byte[] bytes, SoughtText text) {
        return !isOnlyText(type, text.path()) || text.isIn(bytes);
    }

    /** Whether the path leads to a string that is empty unless it is in the bytes. */
    private static boolean isOnlyText(Descriptor message, List<String> path) {
        FieldDescriptor field = MessageNode.isJson(message) ? null : message.findFieldByName(path.get(0));
        if (field == null || field.isRepeated() || field.hasDefaultValue()) {
            return false;
        }
        return path.size() == 1
                ? field.getJavaType() == FieldDescriptor.JavaType.STRING
                : field.getJavaType() == FieldDescriptor.JavaType.MESSAGE
                        && isOnlyText(field.getMessageType(), path.subList(1, path.size()));
    }

    @Override
    public JsonNode read(byte[] bytes, Wanted wanted, Budget budget) {
        budget.spend(2L * bytes.length);
        try {
            Message message = DynamicMessage.newBuilder(type).mergeFrom(bytes).buildPartial();
            check(message, budget);
            return new MessageNode(message, wanted);
        } catch (InvalidProtocolBufferException malformed) {
            throw malformed(malformed);
        }
    }

    @Override
    public byte @Nullable [] mask(byte[] bytes, PathTree fields, Replacer replacer, Budget budget) {
        try {
            return new ProtobufMasker(replacer).message(type, bytes, fields, 0);
        } catch (IOException malformed) {
            throw malformed(malformed);
        }
    }

    private Violation malformed(IOException fault) {
        return new Violation(
                "", "protobuf: must be a message " + type.getFullName(), String.valueOf(fault.getMessage()));
    }

    /** Throws for a field that the parser has not understood. */
    static void requireExtension(Descriptor type, int number) {
        FieldDescriptor field = type.findFieldByNumber(number);
        if (field != null) {
            throw new Violation(
                    "." + field.getName(),
                    "protobuf: must be of type " + field.getType().name().toLowerCase(Locale.ROOT));
        }
        if (!type.isExtensionNumber(number)) {
            throw new Violation("." + number, "protobuf: must be a field of " + type.getFullName()).sound(true);
        }
    }

    private static void check(Message message, Budget budget) {
        Descriptor type = message.getDescriptorForType();
        message.getUnknownFields().asMap().keySet().forEach(number -> requireExtension(type, number));
        for (FieldDescriptor field : type.getFields()) {
            try {
                budget.spend(1);
                if (field.isRequired() && !message.hasField(field)) {
                    throw new Violation("", "required");
                }
                if (field.getJavaType() != FieldDescriptor.JavaType.MESSAGE) {
                    continue;
                }
                if (field.isRepeated()) {
                    ((List<?>) message.getField(field)).forEach(item -> check((Message) item, budget));
                } else if (message.hasField(field)) {
                    check((Message) message.getField(field), budget);
                }
            } catch (Violation inField) {
                throw inField.in("." + field.getName());
            }
        }
    }
}
