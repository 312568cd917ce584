package io.gregor.architecture;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/** The jars of Kafka, its libraries and Felix, as their makers published them. Owned by the test's thread. */
final class Libraries implements AutoCloseable {
    private final List<ZipFile> jars = new ArrayList<>();
    private final NavigableMap<String, ZipFile> jarsByEntry = new TreeMap<>();

    /** Opens the jars that {@code engine} was built from, and those of Felix on this module's class path. */
    Libraries() throws IOException {
        try (Stream<Path> ofEngine = Files.list(Project.ROOT.resolve("bundles/base/engine/target/lib"))) {
            Stream<Path> ofFelix =
                    classPath().filter(jar -> jar.getFileName().toString().startsWith("org.apache.felix."));
            for (Path path : Stream.concat(ofEngine.sorted(), ofFelix).toList()) {
                ZipFile jar = new ZipFile(path.toFile());
                jars.add(jar);
                jar.stream().forEach(entry -> jarsByEntry.put(entry.getName(), jar));
            }
        }
    }

    private static Stream<Path> classPath() {
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .map(Path::of);
    }

    List<String> jarNames() {
        return jars.stream()
                .map(jar -> Path.of(jar.getName()).getFileName().toString())
                .toList();
    }

    Set<String> entryNames() {
        return jarsByEntry.keySet();
    }

    /** Whether a library has an entry of this name and content. */
    boolean contain(ZipEntry entry) {
        ZipFile jar = jarsByEntry.get(entry.getName());
        return jar != null && jar.getEntry(entry.getName()).getCrc() == entry.getCrc();
    }

    /**
     * The SHA-256 of a class file followed by those of its nested classes in the order of their names, or "gone".
     *
     * @param original the name of a class, or the path of a resource
     */
    String sha256(String original) {
        String path = original.replace('.', '/');
        String first = original.contains("/") ? original : path + ".class";
        if (!jarsByEntry.containsKey(first)) {
            return "gone";
        }
        try {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            digest.update(read(first));
            jarsByEntry.subMap(path + "$", path + "%").keySet().forEach(nested -> digest.update(read(nested)));
            return HexFormat.of().formatHex(digest.digest());
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }

    private byte[] read(String entry) {
        ZipFile jar = jarsByEntry.get(entry);
        try (InputStream content = jar.getInputStream(jar.getEntry(entry))) {
            return content.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() throws IOException {
        for (ZipFile jar : jars) {
            jar.close();
        }
    }
}
