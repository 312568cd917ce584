package io.gregor.node.internal.check;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.common.utils.Utils;

/** Some jars, in the order of a class path. Their classes are read as data, and never loaded. Owned by the main thread. */
final class Jars implements AutoCloseable {
    private static final Pattern CORE = Pattern.compile("kafka_2\\.\\d+-(\\d.*)\\.jar");

    private final Map<Path, JarFile> files = new LinkedHashMap<>();

    /** Each place is a jar, or a directory of jars. */
    Jars(List<Path> places, Findings findings) {
        for (Path place : places) {
            File[] inside = place.toFile().listFiles();
            (inside == null
                            ? Stream.of(place)
                            : Stream.of(inside).map(File::toPath).sorted())
                    .map(Path::normalize)
                    .filter(path -> path.toString().endsWith(".jar") && Files.exists(path) && !files.containsKey(path))
                    .forEach(jar -> open(jar, findings));
        }
    }

    private void open(Path jar, Findings findings) {
        try {
            files.put(jar, new JarFile(jar.toFile(), false));
        } catch (IOException unreadable) {
            findings.unchecked("jar=" + jar + ": " + unreadable.getMessage(), "make it readable, or remove it");
        }
    }

    /** The version in the name of the jar of Kafka's Scala core. */
    Optional<String> kafkaVersion() {
        return files.keySet().stream()
                .map(jar -> CORE.matcher(String.valueOf(jar.getFileName())))
                .filter(Matcher::matches)
                .map(name -> name.group(1))
                .findFirst();
    }

    /** Returns the first jar with this class. */
    Optional<JarFile> find(String className) {
        String entry = entry(className);
        return files.values().stream()
                .filter(jar -> jar.getEntry(entry) != null)
                .findFirst();
    }

    static String entry(String className) {
        return className.replace('.', '/') + ".class";
    }

    /** Returns a header of the manifest; empty if there is none. */
    static String header(JarFile jar, String name) throws IOException {
        Manifest manifest = jar.getManifest();
        return manifest == null
                ? ""
                : Objects.toString(manifest.getMainAttributes().getValue(name), "");
    }

    /** Returns the classes in the constant pool of a class (JVM specification, 4.4). */
    static List<String> references(JarFile jar, String className) throws IOException {
        try (InputStream content = jar.getInputStream(jar.getEntry(entry(className)))) {
            DataInputStream in = new DataInputStream(new ByteArrayInputStream(content.readAllBytes()));
            in.skipNBytes(8);
            String[] texts = new String[in.readUnsignedShort()];
            List<Integer> classes = new ArrayList<>();
            for (int index = 1; index < texts.length; index++) {
                switch (in.readUnsignedByte()) {
                    case 1 -> texts[index] = in.readUTF();
                    case 7 -> classes.add(in.readUnsignedShort());
                    case 8, 16, 19, 20 -> in.skipNBytes(2);
                    case 15 -> in.skipNBytes(3);
                    case 3, 4, 9, 10, 11, 12, 17, 18 -> in.skipNBytes(4);
                    case 5, 6 -> {
                        in.skipNBytes(8);
                        index++;
                    }
                    default -> throw new IOException("class=" + className + " is malformed");
                }
            }
            return classes.stream()
                    .map(index -> texts[index].replaceAll("^\\[+L|;$", "").replace('/', '.'))
                    .toList();
        }
    }

    @Override
    public void close() {
        files.values().forEach(jar -> Utils.closeQuietly(jar, jar.getName()));
    }
}
