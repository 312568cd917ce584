package io.gregor.plugins.internal.jar;

import io.gregor.shared.properties.DeployFolder;
import io.gregor.shared.properties.PluginFiles;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.regex.Pattern;

/** The content of a plugin's Java file at one moment. Immutable. */
final class SourceFile {
    static final int MAX_BYTES = 1 << 20;

    private static final Pattern CLASS_NAME =
            Pattern.compile("\\p{javaJavaIdentifierStart}[\\p{javaJavaIdentifierPart}&&\\P{Cc}]*+");
    private static final int VERSION_DIGITS = 8;

    private final Path path;
    private final byte[] content;
    private final String digest;

    private SourceFile(Path path, byte[] content) {
        this.path = path;
        this.content = content;
        digest = HexFormat.of().formatHex(PluginFiles.sha256().digest(content));
    }

    static SourceFile read(Path path) throws RefusedChangeException, IOException {
        if (!CLASS_NAME.matcher(DeployFolder.className(path)).matches()) {
            throw new RefusedChangeException(
                    "its name is not that of a class", "name the file after its public class, such as NeedsKey.java");
        }
        if (Files.exists(path) && !Files.isRegularFile(path)) {
            throw new RefusedChangeException("it is not a regular file", "put the source itself there");
        }
        try (InputStream in = Files.newInputStream(path)) {
            byte[] content = in.readNBytes(MAX_BYTES + 1);
            if (content.length > MAX_BYTES) {
                throw new RefusedChangeException(
                        "source file too large: sizeBytes=" + Files.size(path) + " limitBytes=" + MAX_BYTES,
                        "build a jar in a project (docs/extend/project.md)");
            }
            return new SourceFile(path, content);
        }
    }

    Path path() {
        return path;
    }

    /** The plugin's name. It does not depend on the content, so that every save replaces the same plugin. */
    String name() {
        return DeployFolder.className(path);
    }

    /** The SHA-256 of the content. */
    String digest() {
        return digest;
    }

    /** The plugin's version, which tells its saves apart in lists and in the journal. */
    String version() {
        return "0.0.0." + digest.substring(0, VERSION_DIGITS);
    }

    /** Writes the content under the file's name. */
    Path copyInto(Path directory) throws IOException {
        return Files.write(directory.resolve(path.getFileName()), content);
    }
}
