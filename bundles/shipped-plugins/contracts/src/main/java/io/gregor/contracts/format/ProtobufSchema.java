package io.gregor.contracts.format;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.ByteString;
import com.google.protobuf.DescriptorProtos;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.DescriptorValidationException;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.squareup.wire.schema.ErrorCollector;
import com.squareup.wire.schema.Linker;
import com.squareup.wire.schema.Loader;
import com.squareup.wire.schema.Location;
import com.squareup.wire.schema.ProtoFile;
import com.squareup.wire.schema.Schema;
import com.squareup.wire.schema.internal.SchemaEncoder;
import com.squareup.wire.schema.internal.parser.ProtoParser;
import io.gregor.rules.Words;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.common.utils.internals.ByteUtils;

/** A message of Protobuf. A field that it does not have is a violation, since almost any bytes would pass otherwise. Immutable. */
record ProtobufSchema(Descriptor type) implements CompiledSchema {
    private static final String FILE = "contract.proto";
    private static final Pattern LINE = Pattern.compile("contract\\.proto:(\\d{1,7})");
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    static ProtobufSchema compile(String text, Map<String, String> references, String message) {
        List<Descriptor> messages;
        try {

            messages = describe(
                            new Sources(text, references),
                            FILE,
                            new HashMap<>(Map.of("google/protobuf/descriptor.proto", DescriptorProtos.getDescriptor())))
                    .getMessageTypes();
        } catch (RuntimeException | IOException | DescriptorValidationException wrong) {
            String what = String.valueOf(wrong.getMessage());
            Matcher line = LINE.matcher(what);
            int missing = Math.max(0, text.indexOf(what.split(" ", 2)[0]));
            throw SchemaText.mistake(
                    line.find()
                            ? Integer.parseInt(line.group(1))
                            : text.substring(0, missing).split("\n", -1).length,
                    what.replace(FILE + ":", ""));
        }
        if (messages.isEmpty()) {
            throw SchemaText.mistake(1, "it has no message");
        }
        return messages.stream()
                .filter(one -> message.isEmpty()
                        || one.getName().equals(message)
                        || one.getFullName().equals(message))
                .findFirst()
                .map(ProtobufSchema::new)
                .orElseThrow(() -> new IllegalArgumentException("message=" + message + " must be one of "
                        + messages.stream().map(Descriptor::getName).toList()));
    }

    private static FileDescriptor describe(Sources sources, String path, Map<String, FileDescriptor> known)
            throws IOException, DescriptorValidationException {
        FileDescriptor described = known.get(path);
        if (described == null) {
            FileDescriptorProto file = FileDescriptorProto.parseFrom(sources.descriptor(path)).toBuilder()
                    .setName(path)
                    .build();
            FileDescriptor[] imports = new FileDescriptor[file.getDependencyCount()];
            for (int i = 0; i < imports.length; i++) {
                imports[i] = describe(sources, file.getDependency(i), known);
            }
            described = FileDescriptor.buildFrom(file, imports);
            known.put(path, described);
        }
        return described;
    }

    /** The schema, its references, and the well-known types in the libraries' jars. */
    private record Sources(String main, Map<String, String> references) implements Loader {
        /** Serializers register a descriptor in Base64, and some registries give it back so. */
        byte[] descriptor(String path) {
            if (text(path).matches("C[A-Za-z0-9+/]++=*+")) {
                return Base64.getDecoder().decode(text(path));
            }
            Schema linked = new Linker(this, new ErrorCollector(), true, true).link(List.of(load(path)));
            return new SchemaEncoder(linked)
                    .encode(requireNonNull(linked.protoFile(path)))
                    .toByteArray();
        }

        @Override
        public ProtoFile load(String path) {
            return ProtoFile.Companion.get(ProtoParser.Companion.parse(Location.get(path), text(path)));
        }

        private String text(String path) {
            if (path.equals(FILE)) {
                return main;
            }
            try (InputStream own = path.matches("(google/protobuf|wire)/\\w++\\.proto")
                    ? Linker.class.getResourceAsStream("/" + path)
                    : null) {
                String text = own == null ? references.get(path) : Utils.utf8(own.readAllBytes());
                if (text == null) {
                    throw new IllegalArgumentException(
                            path
                                    + " cannot be imported; copy its types into the schema, or make it a reference in a registry");
                }
                return text;
            } catch (IOException fault) {
                throw new UncheckedIOException(fault);
            }
        }

        @Override
        public Loader withErrors(ErrorCollector errors) {
            return this;
        }
    }

    /** The serializer writes the number of indexes, and then the message's place at each level. None means the first. */
    @Override
    public CompiledSchema select(ByteBuffer afterId) {
        try {
            Descriptor chosen = type;
            List<Descriptor> level = type.getFile().getMessageTypes();
            for (int left = ByteUtils.readVarint(afterId); left != 0; left--) {
                chosen = level.get(ByteUtils.readVarint(afterId));
                level = chosen.getNestedTypes();
            }
            return new ProtobufSchema(chosen);
        } catch (RuntimeException unknown) {
            throw new Violation("", "protobuf: must name a message of its schema");
        }
    }

    @Override
    public JsonNode read(byte[] bytes, Wanted wanted, Budget budget) {
        budget.spend(2L * bytes.length);
        try {
            return message(DynamicMessage.newBuilder(type).mergeFrom(bytes).buildPartial(), budget);
        } catch (InvalidProtocolBufferException malformed) {
            throw new Violation(
                    "", "protobuf: must be a message " + type.getFullName(), String.valueOf(malformed.getMessage()));
        }
    }

    private static ObjectNode message(Message message, Budget budget) {
        Descriptor type = message.getDescriptorForType();
        for (int number : message.getUnknownFields().asMap().keySet()) {
            FieldDescriptor field = type.findFieldByNumber(number);
            if (field != null) {
                throw new Violation("." + field.getName(), "protobuf: must be of type " + Words.of(field.getType()));
            }
            if (!type.isExtensionNumber(number)) {
                throw new Violation("." + number, "protobuf: must be a field of " + type.getFullName());
            }
        }
        ObjectNode built = NODES.objectNode();
        for (FieldDescriptor field : type.getFields()) {
            try {
                budget.spend(1);
                if (!field.hasPresence() || message.hasField(field)) {
                    built.set(field.getName(), value(field, message.getField(field), budget));
                } else if (field.isRequired()) {
                    throw new Violation("", "required");
                }
            } catch (Violation inField) {
                throw inField.in("." + field.getName());
            }
        }
        return built;
    }

    private static JsonNode value(FieldDescriptor field, Object value, Budget budget) {
        if (value instanceof List<?> all) {
            List<JsonNode> items =
                    all.stream().map(item -> value(field, item, budget)).toList();
            if (!field.isMapField()) {
                return NODES.arrayNode().addAll(items);
            }
            ObjectNode map = NODES.objectNode();
            items.forEach(entry -> map.set(entry.path("key").asText(), entry.get("value")));
            return map;
        }
        return switch (field.getType()) {
            case MESSAGE, GROUP -> message((Message) value, budget);
            case STRING -> NODES.textNode((String) value);
            case BYTES -> NODES.binaryNode(((ByteString) value).toByteArray());
            case BOOL -> NODES.booleanNode((Boolean) value);
            case ENUM -> NODES.textNode(((EnumValueDescriptor) value).getName());
            case FLOAT, DOUBLE -> NODES.numberNode(((Number) value).doubleValue());
            case UINT32, FIXED32 -> NODES.numberNode(Integer.toUnsignedLong((Integer) value));
            case UINT64, FIXED64 -> NODES.numberNode(new BigInteger(Long.toUnsignedString((Long) value)));
            default -> NODES.numberNode(((Number) value).longValue());
        };
    }
}
