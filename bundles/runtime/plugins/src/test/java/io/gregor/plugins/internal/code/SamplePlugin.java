package io.gregor.plugins.internal.code;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gregor.internal.resident.plugins.PluginsState.PluginCode;
import io.gregor.plugins.internal.jar.PluginFolder;
import io.gregor.testing.Fake;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;

/** One version of a plugin with the classes of {@link Samples}. */
record SamplePlugin(PlainCode code) {
    /** Puts the jar into the folder, unless it is there. */
    static SamplePlugin in(Path folder, String nameAndVersion) throws IOException {
        Path file = folder.resolve("samples.jar");
        if (!Files.exists(file)) {
            write(file);
        }
        return new SamplePlugin(over(nameAndVersion, PluginFolder.classPath(folder)));
    }

    static PlainCode over(String name, List<Path> classPath) throws IOException {
        return new PlainCode(name, classPath, Fake.of(PluginCode.class, (self, method, arguments) -> {
            throw new ClassNotFoundException();
        }));
    }

    private static void write(Path file) throws IOException {
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        manifest.getMainAttributes().put(Attributes.Name.IMPLEMENTATION_VERSION, "7");
        try (JarOutputStream jar = new JarOutputStream(Files.newOutputStream(file), manifest)) {
            for (Class<?> type : Samples.class.getNestMembers()) {
                jar.putNextEntry(new JarEntry(PluginCode.entry(type.getName())));
                jar.write(bytes(type));
            }
            jar.putNextEntry(new JarEntry("META-INF/services/java.sql.Driver"));
            jar.write(Samples.SampleDriver.class.getName().getBytes(UTF_8));
            jar.putNextEntry(new JarEntry("rules.properties"));
            jar.write("of the jar".getBytes(UTF_8));
        }
    }

    static byte[] bytes(Class<?> type) throws IOException {
        try (InputStream bytes = type.getResourceAsStream("/" + PluginCode.entry(type.getName()))) {
            return bytes.readAllBytes();
        }
    }

    /** An instance of this version's copy of a sample. */
    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"})
    <T> T make(Class<? extends T> sample) throws ReflectiveOperationException {
        return (T) code.load(sample.getName()).getConstructor().newInstance();
    }
}
