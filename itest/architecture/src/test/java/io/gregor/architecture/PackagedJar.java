package io.gregor.architecture;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.commons.ClassRemapper;
import org.objectweb.asm.commons.Remapper;

/**
 * A jar of the distribution: its classes, and the packages that its manifest imports and exports. Immutable.
 *
 * @param classes the class files by binary name, such as {@code java.util.Map$Entry}, with those of nested jars
 */
record PackagedJar(Path file, Map<String, byte[]> classes, Set<String> imports, Set<String> exports) {
    private static final Pattern CLASS_FILE = Pattern.compile("(?!META-INF/|module-info)(.*)\\.class");

    static PackagedJar read(Path file) {
        try (JarFile jar = new JarFile(file.toFile(), false)) {
            Attributes manifest = jar.getManifest().getMainAttributes();
            Map<String, byte[]> classes = classesIn(Files.newInputStream(file));
            for (String nested : names(manifest, "Bundle-ClassPath")) {
                if (!nested.equals(".")) {
                    classes.putAll(classesIn(jar.getInputStream(jar.getEntry(nested))));
                }
            }
            return new PackagedJar(
                    file,
                    classes,
                    names(manifest, "Import-Package", "DynamicImport-Package"),
                    names(manifest, "Export-Package"));
        } catch (IOException fault) {
            throw new UncheckedIOException(fault);
        }
    }

    /** The file's name without version and extension. */
    String name() {
        return file.getFileName().toString().replaceFirst("(-\\d.*)?\\.jar", "");
    }

    /** The classes that the code, the signatures and the annotations of one of its classes name. */
    Set<String> namedBy(String type) {
        Set<String> named = new HashSet<>();
        Remapper recorder = new Remapper(Opcodes.ASM9) {
            @Override
            public String map(String internalName) {
                named.add(internalName);
                return internalName;
            }
        };
        new ClassReader(classes.get(type))
                .accept(new ClassRemapper(new ClassWriter(0), recorder), ClassReader.SKIP_DEBUG);
        return named.stream().map(name -> name.replace('/', '.')).collect(Collectors.toSet());
    }

    /** Leaves out the variants for other Java versions. Closes the stream. */
    private static Map<String, byte[]> classesIn(InputStream jar) throws IOException {
        Map<String, byte[]> classes = new TreeMap<>();
        try (ZipInputStream zip = new ZipInputStream(new BufferedInputStream(jar))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                Matcher name = CLASS_FILE.matcher(entry.getName());
                if (name.matches()) {
                    classes.put(name.group(1).replace('/', '.'), zip.readAllBytes());
                }
            }
        }
        return classes;
    }

    /** What these headers list, without attributes and directives. */
    private static Set<String> names(Attributes manifest, String... headers) {
        return Stream.of(headers)
                .map(manifest::getValue)
                .filter(Objects::nonNull)
                .flatMap(header -> Stream.of(header.replaceAll("\"[^\"]*\"", "").split("[,;]")))
                .filter(part -> !part.contains("="))
                .map(String::strip)
                .collect(Collectors.toSet());
    }
}
