package io.gregor.schemas.format;

import com.google.protobuf.DescriptorProtos;
import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.EnumDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.DescriptorValidationException;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.squareup.wire.Syntax;
import com.squareup.wire.schema.Field;
import com.squareup.wire.schema.Location;
import com.squareup.wire.schema.internal.parser.EnumElement;
import com.squareup.wire.schema.internal.parser.FieldElement;
import com.squareup.wire.schema.internal.parser.MessageElement;
import com.squareup.wire.schema.internal.parser.ProtoFileElement;
import com.squareup.wire.schema.internal.parser.ProtoParser;
import com.squareup.wire.schema.internal.parser.TypeElement;
import java.io.IOException;
import java.io.InputStream;
import java.util.Base64;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.kafka.common.utils.Utils;

/**
 * Makes descriptors of a file of Protobuf and its imports. Wire parses the text, and Google's library links it. Options
 * and services are left out, so an import that only they need may be missing. Owned by the calling thread.
 */
final class ProtobufFiles {
    private static final String MAIN = "contract.proto";
    private static final Pattern LINE = Pattern.compile("contract\\.proto:(\\d{1,7})");
    private static final Pattern MAP = Pattern.compile("map<([^,]++),\\s*+([^>]++)>");
    private static final Pattern EDITION = Pattern.compile("(?m)^\\s*+edition\\s*+=");
    private static final Set<String> SCALARS = Set.of(
            "double",
            "float",
            "int32",
            "int64",
            "uint32",
            "uint64",
            "sint32",
            "sint64",
            "fixed32",
            "fixed64",
            "sfixed32",
            "sfixed64",
            "bool",
            "string",
            "bytes");

    private final String main;
    private final Map<String, String> references;
    private final Map<String, Optional<FileDescriptor>> known = new HashMap<>();

    /** Why imports are missing, by their paths. */
    private final Map<String, String> missing = new LinkedHashMap<>();

    /** Of the main file's fields, by their full names. */
    private final Map<String, Integer> lines = new HashMap<>();

    private final Set<String> imported = new HashSet<>();

    ProtobufFiles(String main, Map<String, String> references) {
        this.main = main;
        this.references = references;
        known.put("google/protobuf/descriptor.proto", Optional.of(DescriptorProtos.getDescriptor()));
    }

    /** Throws an IllegalArgumentException with the line of the mistake. */
    FileDescriptor compile() {
        try {
            return describe(MAIN, main);
        } catch (DescriptorValidationException wrong) {
            String lacking = missing.entrySet().stream()
                    .map(one -> "; " + one.getKey() + " cannot be imported: " + one.getValue())
                    .collect(Collectors.joining());
            throw SchemaText.mistake(lines.getOrDefault(wrong.getProblemSymbolName(), 1), wrong.getMessage() + lacking);
        } catch (RuntimeException | IOException wrong) {
            String what = String.valueOf(wrong.getMessage());
            Matcher line = LINE.matcher(what);
            throw SchemaText.mistake(line.find() ? Integer.parseInt(line.group(1)) : 1, what.replace(MAIN + ":", ""));
        }
    }

    /** The rules that the files carry in their options. */
    List<String> uncheckedRules() {
        return imported.stream()
                .filter(path -> path.endsWith("validate/validate.proto"))
                .map(path -> path.startsWith("buf/") ? "buf.validate" : "validate.rules")
                .sorted()
                .toList();
    }

    private FileDescriptor describe(String path, String text) throws IOException, DescriptorValidationException {
        // Serializers register a descriptor in Base64, and some registries give it back so.
        FileDescriptorProto.Builder file = text.matches("C[A-Za-z0-9+/]++=*+")
                ? FileDescriptorProto.parseFrom(Base64.getDecoder().decode(text)).toBuilder()
                : parse(path, text);
        if (file.hasEdition()) {
            throw new IllegalArgumentException("editions are not supported; use proto2 or proto3");
        }
        imported.addAll(file.getDependencyList());
        List<FileDescriptor> imports = file.getDependencyList().stream()
                .distinct()
                .flatMap(one -> imported(one).stream())
                .toList();
        file.setName(path)
                .clearDependency()
                .clearPublicDependency()
                .clearWeakDependency()
                .clearService()
                .clearExtension();
        imports.forEach(
                one -> file.addPublicDependency(file.getDependencyCount()).addDependency(one.getName()));
        return FileDescriptor.buildFrom(file.build(), imports.toArray(FileDescriptor[]::new));
    }

    private Optional<FileDescriptor> imported(String path) {
        if (known.putIfAbsent(path, Optional.empty()) == null) {
            try {
                known.put(path, Optional.of(describe(path, text(path))));
            } catch (RuntimeException | IOException | DescriptorValidationException wrong) {
                missing.put(path, String.valueOf(wrong.getMessage()));
            }
        }
        return known.getOrDefault(path, Optional.empty());
    }

    /** Registries know these files without a reference. */
    private String text(String path) throws IOException {
        boolean isBuiltIn = path.matches("(google/(protobuf|type)|confluent/type)/\\w++\\.proto");
        try (InputStream own = isBuiltIn ? ProtobufFiles.class.getResourceAsStream("/" + path) : null) {
            String text = own == null ? references.get(path) : Utils.utf8(own.readAllBytes());
            if (text == null) {
                throw new IllegalArgumentException("put it beside the schema, or make it a reference in a registry");
            }
            return text;
        }
    }

    private FileDescriptorProto.Builder parse(String path, String text) {
        if (EDITION.matcher(text).find()) {
            return FileDescriptorProto.newBuilder().setEdition(DescriptorProtos.Edition.EDITION_2023);
        }
        ProtoFileElement source = ProtoParser.Companion.parse(Location.get(path), text);
        boolean isProto3 = source.getSyntax() == Syntax.PROTO_3;
        String scope = Objects.toString(source.getPackageName(), "");
        FileDescriptorProto.Builder file = FileDescriptorProto.newBuilder()
                .setSyntax(isProto3 ? "proto3" : "proto2")
                .setPackage(scope)
                .addAllDependency(source.getImports())
                .addAllDependency(source.getPublicImports())
                .addAllDependency(source.getWeakImports());
        for (TypeElement type : source.getTypes()) {
            if (type instanceof MessageElement message) {
                file.addMessageType(message(message, scope.isEmpty() ? "" : scope + ".", isProto3));
            } else {
                file.addEnumType(symbols((EnumElement) type));
            }
        }
        return file;
    }

    private static EnumDescriptorProto.Builder symbols(EnumElement source) {
        EnumDescriptorProto.Builder type = EnumDescriptorProto.newBuilder().setName(source.getName());
        source.getConstants()
                .forEach(one -> type.addValueBuilder().setName(one.getName()).setNumber(one.getTag()));
        return type;
    }

    /** The entries of maps come after the nested messages, because a record names those by their places. */
    private DescriptorProto.Builder message(MessageElement source, String scope, boolean isProto3) {
        String name = scope + source.getName();
        if (!source.getGroups().isEmpty()
                || source.getOneOfs().stream().anyMatch(one -> !one.getGroups().isEmpty())) {
            throw new IllegalArgumentException(
                    source.getLocation() + ": groups are not supported; use a nested message");
        }
        DescriptorProto.Builder type = DescriptorProto.newBuilder().setName(source.getName());
        for (TypeElement nested : source.getNestedTypes()) {
            if (nested instanceof MessageElement message) {
                type.addNestedType(message(message, name + ".", isProto3));
            } else {
                type.addEnumType(symbols((EnumElement) nested));
            }
        }
        source.getOneOfs().forEach(one -> type.addOneofDeclBuilder().setName(one.getName()));
        source.getFields().forEach(one -> add(one, name, type, isProto3));
        for (int i = 0; i < source.getOneOfs().size(); i++) {
            for (FieldElement one : source.getOneOfs().get(i).getFields()) {
                add(one, name, type, isProto3).setOneofIndex(i);
            }
        }
        source.getExtensions().stream().flatMap(one -> one.getValues().stream()).forEach(range -> {
            List<String> ends = List.of(range.toString().split("\\.\\.", -1));
            type.addExtensionRangeBuilder()
                    .setStart(Integer.parseInt(ends.get(0)))
                    .setEnd(Integer.parseInt(ends.get(ends.size() - 1)) + 1);
        });
        return type;
    }

    private FieldDescriptorProto.Builder add(
            FieldElement source, String owner, DescriptorProto.Builder type, boolean isProto3) {
        if (source.getLocation().getPath().equals(MAIN)) {
            lines.put(owner + "." + source.getName(), source.getLocation().getLine());
        }
        FieldDescriptorProto.Builder field =
                type.addFieldBuilder().setName(source.getName()).setNumber(source.getTag());
        Matcher map = MAP.matcher(source.getType());
        if (map.matches()) {
            DescriptorProto.Builder entry = type.addNestedTypeBuilder().setName(source.getName() + "_Entry");
            entry.getOptionsBuilder().setMapEntry(true);
            typed(
                    entry.addFieldBuilder().setName("key").setNumber(1),
                    map.group(1).strip());
            typed(
                    entry.addFieldBuilder().setName("value").setNumber(2),
                    map.group(2).strip());
            return typed(field, entry.getName()).setLabel(FieldDescriptorProto.Label.LABEL_REPEATED);
        }
        if (source.getLabel() == Field.Label.REPEATED || source.getLabel() == Field.Label.REQUIRED) {
            field.setLabel(FieldDescriptorProto.Label.valueOf("LABEL_" + source.getLabel()));
        } else if (source.getLabel() == Field.Label.OPTIONAL && isProto3) {
            field.setProto3Optional(true).setOneofIndex(type.getOneofDeclCount());
            type.addOneofDeclBuilder().setName("_" + source.getName());
        }
        if (source.getDefaultValue() != null && !source.getType().equals("bytes")) {
            field.setDefaultValue(source.getDefaultValue());
        }
        return typed(field, source.getType());
    }

    private static FieldDescriptorProto.Builder typed(FieldDescriptorProto.Builder field, String type) {
        return SCALARS.contains(type)
                ? field.setType(FieldDescriptorProto.Type.valueOf("TYPE_" + type.toUpperCase(Locale.ROOT)))
                : field.setTypeName(type);
    }
}
