package io.gregor.plugins.internal.code;

import io.gregor.internal.resident.plugins.PluginsState.PluginCode;
import java.io.IOException;
import java.io.InputStream;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AnnotationNode;
import org.objectweb.asm.tree.ClassNode;
import org.osgi.framework.Bundle;

/** What the declarations of a plugin's classes say about its purpose. It loads no class. Owned by the deployer thread. */
public final class ClassSurvey {
    private static final Set<String> ANNOTATIONS = Set.of(
            "Lio/gregor/api/ServesApi;",
            "Lio/gregor/api/FiltersApis;",
            "Lio/gregor/api/records/FiltersRecords;",
            "Lorg/osgi/service/component/annotations/Component;");

    /** A class that a setting names has a supertype in one of these. */
    private static final List<String> OF_KAFKA = List.of("org/apache/kafka/", "kafka/", "javax/security/");

    private final Map<String, String> annotated = new TreeMap<>();
    private boolean hasKafkaPlugin;

    private ClassSurvey() {}

    /** Reads a bundle's own classes, or those of a class path up to the first that was written for Kafka. */
    public static ClassSurvey of(Bundle bundle, PluginCode code) {
        ClassSurvey survey = new ClassSurvey();
        try {
            if (code instanceof URLClassLoader plain) {
                for (URL place : plain.getURLs()) {
                    survey.readClassPath(Path.of(place.toURI()));
                }
            } else {
                survey.readBundle(bundle.findEntries("/", "*.class", true));
            }
        } catch (IOException | URISyntaxException | RuntimeException unreadable) {
            survey.hasKafkaPlugin = true; // such as a class of a later Java: nothing is proven
        }
        return survey;
    }

    /** The classes with an annotation that only a component can have, and the simple name of that annotation. */
    public Map<String, String> annotated() {
        return annotated;
    }

    /** Whether a class implements or extends a type of Kafka or JAAS. */
    public boolean hasKafkaPlugin() {
        return hasKafkaPlugin;
    }

    private void readBundle(@Nullable Enumeration<URL> entries) throws IOException {
        for (URL entry : entries == null ? List.<URL>of() : Collections.list(entries)) {
            read(entry.openStream());
        }
    }

    private void readClassPath(Path place) throws IOException {
        if (Files.isDirectory(place)) {
            try (Stream<Path> files = Files.walk(place)) {
                for (Path file : files.filter(one -> isWanted(one.toString())).toList()) {
                    read(Files.newInputStream(file));
                }
            }
            return;
        }
        try (ZipFile jar = new ZipFile(place.toFile())) {
            for (ZipEntry entry : Collections.list(jar.entries())) {
                if (isWanted(entry.getName())) {
                    read(jar.getInputStream(entry));
                }
            }
        }
    }

    private boolean isWanted(String name) {
        return !hasKafkaPlugin && name.endsWith(".class");
    }

    private void read(InputStream file) throws IOException {
        ClassNode type = new ClassNode();
        try (InputStream content = file) {
            new ClassReader(content).accept(type, ClassReader.SKIP_CODE | ClassReader.SKIP_DEBUG);
        }
        hasKafkaPlugin |= Stream.concat(Stream.ofNullable(type.superName), type.interfaces.stream())
                .anyMatch(above -> OF_KAFKA.stream().anyMatch(above::startsWith));
        if (type.invisibleAnnotations != null && (type.access & Opcodes.ACC_ABSTRACT) == 0) {
            for (AnnotationNode one : type.invisibleAnnotations) {
                if (ANNOTATIONS.contains(one.desc)) {
                    annotated.put(
                            type.name.replace('/', '.'),
                            one.desc.substring(one.desc.lastIndexOf('/') + 1, one.desc.length() - 1));
                }
            }
        }
    }
}
