package io.gregor.tools.state;

import io.gregor.rules.TextFile;
import io.gregor.shared.properties.PluginFiles;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A file of the cluster's state, as the node gets it. In its JSON, each key stands on the line that it has in the file, so the
 * node's messages name the right lines. Owned by the main thread.
 */
final class StateFile {
    static final int MAX_BYTES = 8 << 20;

    private static final Pattern SCHEMA = Pattern.compile("[^\\n\\x00]+\\.(json|avsc|proto)");

    /** A path in these sections means a file on the nodes, or nothing. */
    private static final Set<String> WITHOUT_FILES = Set.of("settings", "listeners", "nodes", "acls", "quotas");

    private static final Set<String> WITH_FILES = Set.of("topics", "plugins", "guardrails");

    private final String name;
    private final StringBuilder json = new StringBuilder();
    private final Map<String, String> files = new TreeMap<>();
    private int line = 1;
    private int values;
    private boolean hasSection;

    private StateFile(String name) {
        this.name = name;
    }

    /** Reads a file and those that it names, or throws an {@link IllegalArgumentException} with one line for the user. */
    static StateFile read(String name) {
        StateFile file = new StateFile(name);
        Node whole = YamlReader.read(name, file.text());
        file.write(whole, 0);
        for (Node.Entry section : whole.entries()) {
            file.hasSection |= WITHOUT_FILES.contains(section.key()) || WITH_FILES.contains(section.key());
            if (section.key().equals("plugins")) {
                section.value().entries().forEach(plugin -> file.addDigest(plugin.value()));
            } else if (!WITHOUT_FILES.contains(section.key())) {
                file.addSchemas(section.value());
            }
        }
        return file;
    }

    /** It may be a pipe, into which a pipeline writes the file with its secrets. */
    private String text() {
        try (InputStream in = Files.newInputStream(Path.of(name))) {
            byte[] bytes = in.readNBytes(MAX_BYTES + 1);
            if (bytes.length > MAX_BYTES) {
                throw new IllegalArgumentException(
                        "file=" + name + " is too large: limitBytes=" + MAX_BYTES + "; split it");
            }
            return TextFile.decode(bytes);
        } catch (CharacterCodingException otherEncoding) {
            throw new IllegalArgumentException(
                    "file=" + name + " is not UTF-8; save it in that encoding", otherEncoding);
        } catch (IOException fault) {
            throw new IllegalArgumentException("file=" + name + " " + reason(fault), fault);
        }
    }

    private static String reason(IOException fault) {
        return fault instanceof NoSuchFileException ? "does not exist" : "cannot be read: " + fault;
    }

    String name() {
        return name;
    }

    /** Whether it has a section of Gregor or of a shipped plugin. */
    boolean hasSection() {
        return hasSection;
    }

    /** The schemas, plugins and libraries that it names. */
    Stream<Path> named() {
        return files.keySet().stream().map(Path.of(name)::resolveSibling);
    }

    /** What the file says, as JSON. */
    String content() {
        return json.toString();
    }

    /** By their paths in the file, the text of each schema and the digest of each plugin and library, as JSON. */
    String files() {
        StringBuilder all = new StringBuilder("{");
        files.forEach((path, text) -> {
            Node.quote(path, all.append(all.length() > 1 ? "," : ""));
            Node.quote(text, all.append(':'));
        });
        return all.append('}').toString();
    }

    private void write(Node node, int depth) {
        if (depth > YamlReader.MAX_DEPTH || ++values > YamlReader.MAX_VALUES) {
            throw YamlReader.tooLarge(name, line);
        }
        if (json.length() > MAX_BYTES) {
            throw YamlReader.wrong(
                    name, line, "up to here, it has more than bytes=" + MAX_BYTES + " as JSON; split it");
        }
        String separator = "";
        if (node instanceof Node.Items list) {
            json.append('[');
            for (Node item : list.items()) {
                goTo(item.line(), separator);
                write(item, depth + 1);
                separator = ",";
            }
            json.append(']');
        } else if (node instanceof Node.Entries) {
            json.append('{');
            for (Node.Entry entry : node.entries()) {
                goTo(entry.line(), separator);
                Node.quote(entry.key(), json);
                json.append(':');
                write(entry.value(), depth + 1);
                separator = ",";
            }
            json.append('}');
        } else {
            text(node).ifPresentOrElse(text -> Node.quote(text, json), () -> json.append("null"));
        }
    }

    /** What an alias repeats comes from earlier lines, and stays on the line of the alias. */
    private void goTo(int next, String separator) {
        json.append(separator).append("\n".repeat(Math.max(0, next - line)));
        line = Math.max(line, next);
    }

    private static Optional<String> text(Node node) {
        return node instanceof Node.Text scalar ? Optional.ofNullable(scalar.text()) : Optional.empty();
    }

    /** It leaves a {@code .cfg} file alone, because a digest would let others guess its values. */
    private void addDigest(Node plugin) {
        for (Node.Entry entry : plugin.entries()) {
            if (entry.key().equals("file")) {
                text(entry.value()).ifPresent(path -> addDigest(path, entry.line(), false));
            } else if (entry.key().equals("libraries")) {
                List<Node> paths = entry.value() instanceof Node.Items list ? list.items() : List.of(entry.value());
                paths.forEach(one -> text(one).ifPresent(path -> addDigest(path, entry.line(), true)));
            }
        }
    }

    /** The file has no key for a library, so its symbolic name is sent as {@code PATH#name}. */
    private void addDigest(String path, int at, boolean isLibrary) {
        Path file = Path.of(name).resolveSibling(path);
        if (path.endsWith(".cfg") && Files.isRegularFile(file)) {
            throw YamlReader.wrong(name, at, "file=" + path + " has no code; name it with cfg: PATH");
        }
        try {
            files.put(path, PluginFiles.identity(file));
            if (isLibrary) {
                files.put(
                        path + "#name",
                        symbolicName(file)
                                .orElseThrow(() -> YamlReader.wrong(
                                        name, at, "library=" + path + " must be a jar with a Bundle-SymbolicName")));
            }
        } catch (IOException fault) {
            throw YamlReader.wrong(name, at, "the plugin's file=" + path + " " + reason(fault));
        }
    }

    private static Optional<String> symbolicName(Path library) throws IOException {
        if (!library.toString().endsWith(".jar")) {
            return Optional.empty();
        }
        try (JarFile jar = new JarFile(library.toFile(), false)) {
            return Optional.ofNullable(jar.getManifest())
                    .map(manifest -> manifest.getMainAttributes().getValue("Bundle-SymbolicName"))
                    .map(header -> header.split(";", 2)[0].trim());
        }
    }

    /** Takes each value for a path that looks like one of a schema, so that the client need not know the plugins' words. */
    private void addSchemas(Node node) {
        node.entries().forEach(entry -> addSchemas(entry.value()));
        if (node instanceof Node.Items list) {
            list.items().forEach(this::addSchemas);
        }
        text(node).filter(SCHEMA.asMatchPredicate()).ifPresent(path -> {
            Path file = Path.of(name).resolveSibling(path);
            if (Files.isRegularFile(file)) {
                files.computeIfAbsent(path, first -> TextFile.read(file));
            }
        });
    }
}
