package io.gregor.contracts;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.gregor.api.schemas.Layout;
import io.gregor.rules.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads a schema's file with the neighbours that it names. One that is not found is left to the compiler, which knows the
 * built-in ones. Owned by the calling thread.
 */
final class SchemaFiles {
    private static final int MAX_FILES = 200;
    private static final Pattern IMPORT =
            Pattern.compile("\\bimport\\s++(?:public\\s++|weak\\s++)?[\"']([^\"'\\n]++)[\"']");
    private static final ObjectMapper JSON =
            JsonMapper.builder().enable(JsonReadFeature.ALLOW_JAVA_COMMENTS).build();

    private final Path folder;
    private final Set<Path> seen = new HashSet<>();
    private final Map<String, String> imports = new LinkedHashMap<>();

    private SchemaFiles(Path main) {
        folder = requireNonNull(main.getParent());
    }

    /** Throws an IllegalArgumentException for the user. */
    static Layout read(Path file, Layout.Kind kind, String message) {
        Path main = file.toAbsolutePath().normalize();
        String text = TextFile.read(main);
        SchemaFiles files = new SchemaFiles(main);
        switch (kind) {
            case PROTOBUF -> files.addImports(text);
            case AVRO -> files.addTypes(tree(text), main);
            default -> files.addReferences(tree(text), main);
        }
        return new Layout(kind, text, files.imports, List.of(), message);
    }

    private static JsonNode tree(String text) {
        try {
            return JSON.readTree(text);
        } catch (JsonProcessingException toldByTheCompiler) {
            return JSON.missingNode();
        }
    }

    private boolean isNew(Path file) {
        if (seen.size() >= MAX_FILES) {
            throw new IllegalArgumentException("a schema may import " + MAX_FILES + " files; put it into a registry");
        }
        return Files.isRegularFile(file) && seen.add(file);
    }

    /** An import begins at the root of its packages, which is the schema's folder or one above it. */
    private void addImports(String text) {
        IMPORT.matcher(text)
                .results()
                .map(found -> found.group(1))
                .filter(name -> name.endsWith(".proto"))
                .forEach(name -> Stream.iterate(folder, Objects::nonNull, Path::getParent)
                        .map(root -> root.resolve(name).normalize())
                        .filter(Files::isRegularFile)
                        .findFirst()
                        .filter(file -> !name.startsWith("google/protobuf/") && isNew(file))
                        .ifPresent(file -> {
                            imports.put(name, TextFile.read(file));
                            addImports(requireNonNull(imports.get(name)));
                        }));
    }

    /** An address is looked for by its last part, since schemas name each other by the {@code $id} of their publication. */
    private void addReferences(JsonNode schema, Path from) {
        for (JsonNode reference : schema.findValues("$ref")) {
            String target = reference.asText().replaceFirst("#.*+", "");
            Path file = from.resolveSibling(
                            target.contains("://") ? target.substring(target.lastIndexOf('/') + 1) : target)
                    .normalize();
            if (!target.isEmpty() && !target.contains("json-schema.org") && isNew(file)) {
                String text = TextFile.read(file);
                if (tree(text).isObject()) {
                    imports.put(folder.relativize(file).toString(), text);
                    addReferences(tree(text), file);
                }
            }
        }
    }

    /** Avro has no imports. A type that the schema uses and does not define is taken from the file that defines it. */
    private void addTypes(JsonNode schema, Path main) {
        Set<String> defined = new HashSet<>();
        Map<String, Path> neighbours = new HashMap<>();
        seen.add(main);
        addTypes(schema, defined, name -> {
            if (neighbours.isEmpty()) {
                neighbours.putAll(neighbours());
            }
            return neighbours.get(name);
        });
    }

    private void addTypes(JsonNode schema, Set<String> defined, Function<String, @Nullable Path> neighbours) {
        Set<String> used = new LinkedHashSet<>();
        names(schema, "", defined, used);
        for (String name : used) {
            Path file = defined.contains(name) ? null : neighbours.apply(name);
            if (file != null && isNew(file)) {
                String text = TextFile.read(file);
                addTypes(tree(text), defined, neighbours);
                imports.put(name, text);
            }
        }
    }

    /** By the full names of the types that they define. */
    private Map<String, Path> neighbours() {
        Map<String, Path> all = new HashMap<>();
        try (Stream<Path> files = Files.list(folder)) {
            for (Path file : files.filter(one -> one.toString().endsWith(".avsc"))
                    .sorted()
                    .toList()) {
                JsonNode schema = tree(TextFile.read(file));
                Set<String> defined = new HashSet<>();
                names(schema, "", defined, new HashSet<>());
                defined.forEach(name -> all.putIfAbsent(name, file));
                all.put(
                        fullName(
                                schema.path("name").asText(),
                                schema.path("namespace").asText()),
                        file);
            }
        } catch (IOException fault) {
            throw new IllegalArgumentException("folder=" + folder + " cannot be listed: " + fault, fault);
        }
        return all;
    }

    private static void names(JsonNode schema, String space, Set<String> defined, Set<String> used) {
        if (schema.isTextual()
                && !schema.asText()
                        .matches("null|boolean|int|long|float|double|bytes|string|record|error|enum|array|map|fixed")) {
            used.add(fullName(schema.asText(), space));
        } else if (schema.isArray()) {
            schema.forEach(branch -> names(branch, space, defined, used));
        } else if (schema.isObject()) {
            String inner = space;
            if (schema.has("name")) {
                String name = fullName(
                        schema.path("name").asText(), schema.path("namespace").asText(space));
                defined.add(name);
                inner = name.substring(0, Math.max(0, name.lastIndexOf('.')));
            }
            for (JsonNode type : Stream.concat(
                            Stream.of("type", "items", "values").map(schema::path),
                            schema.path("fields").valueStream().map(field -> field.path("type")))
                    .toList()) {
                names(type, inner, defined, used);
            }
        }
    }

    private static String fullName(String name, String space) {
        return name.contains(".") || space.isEmpty() ? name : space + "." + name;
    }
}
