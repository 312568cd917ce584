package io.gregor.shared.properties;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.jar.JarFile;
import java.util.stream.Stream;

/** Lists the files of a plugin, at any depth and through symbolic links, and tells its versions apart. Any thread. */
public final class PluginFiles {
    /** The header of a bundle that was built from a source file. It begins with the SHA-256 of that file. */
    public static final String SOURCE_HEADER = "Gregor-Source";

    private PluginFiles() {}

    /** The folder and everything in it, sorted by path. For a file, that file. */
    public static List<Path> content(Path folder) throws IOException {
        try (Stream<Path> all = Files.walk(folder, FileVisitOption.FOLLOW_LINKS)) {
            return all.sorted().toList();
        } catch (UncheckedIOException fault) {
            throw fault.getCause();
        }
    }

    /** The files in the order of their paths, without hidden ones. For a file, that file. */
    public static List<Path> files(Path folder) throws IOException {
        return content(folder).stream()
                .filter(Files::isRegularFile)
                .filter(file -> !("/" + folder.relativize(file)).contains("/."))
                .toList();
    }

    /** The SHA-256 of a jar, or of the {@link #files} of a folder, with their sizes and their paths in it. */
    public static String digest(Path plugin) throws IOException {
        MessageDigest digest = sha256();
        for (Path file : files(plugin)) {
            digest.update((plugin.relativize(file) + "\0" + Files.size(file) + "\0").getBytes(UTF_8));
            Files.copy(file, new DigestOutputStream(OutputStream.nullOutputStream(), digest));
        }
        return HexFormat.of().formatHex(digest.digest());
    }

    /** The {@link #digest(Path)} of a file with this content. */
    public static String digest(byte[] content) {
        MessageDigest digest = sha256();
        digest.update(("\0" + content.length + "\0").getBytes(UTF_8));
        return HexFormat.of().formatHex(digest.digest(content));
    }

    /**
     * The digest by which people know a plugin. For a jar or a source file, it is what {@code sha256sum} prints. A bundle
     * that was built from a source file has that of its source, because each release builds another jar.
     */
    public static String identity(Path plugin) throws IOException {
        if (Files.isDirectory(plugin)) {
            return digest(plugin);
        }
        if (!DeployFolder.isSource(plugin)) {
            try (JarFile jar = new JarFile(plugin.toFile(), false)) {
                Optional<String> source = Optional.ofNullable(jar.getManifest())
                        .map(manifest -> manifest.getMainAttributes().getValue(SOURCE_HEADER));
                if (source.isPresent()) {
                    return source.get().split(" ", 2)[0];
                }
            }
        }
        MessageDigest digest = sha256();
        Files.copy(plugin, new DigestOutputStream(OutputStream.nullOutputStream(), digest));
        return HexFormat.of().formatHex(digest.digest());
    }

    public static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException missing) {
            throw new IllegalStateException("this Java lacks algorithm=SHA-256", missing);
        }
    }
}
