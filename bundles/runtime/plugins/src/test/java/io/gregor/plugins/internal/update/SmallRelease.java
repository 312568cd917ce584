package io.gregor.plugins.internal.update;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gregor.plugins.internal.jar.RefusedChangeException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Stream;

/** A distribution with few parts, which have their version wherever the build puts it. Immutable. */
record SmallRelease(Path directory, String version) {
    private static final Map<String, String> UPDATE_HEADERS = Map.of(
            "transport", "hand-over;round=0;overlap=true",
            "storage", "hand-over;round=3;hold=broker",
            "broker", "hand-over;round=3;hold=broker",
            "plugins", "hand-over;round=last",
            "handlers-data", "side-by-side",
            "http", "stop-start",
            "shell", "stop-start");

    static SmallRelease in(Path parent, String version) throws IOException {
        SmallRelease release = new SmallRelease(parent.resolve("gregor-" + version), version);
        Files.writeString(
                Files.createDirectories(release.directory.resolve("bin")).resolve("gregor"), "script");
        return release.with("lib/launcher", "code")
                .with("bundles/20/internal-api", "code")
                .with("bundles/40/transport", "code")
                .with("bundles/80/handlers-data", "code")
                .with("bundles/95/shell", "code");
    }

    SmallRelease with(String part, String code) throws IOException {
        return with(part, code, Map.of());
    }

    SmallRelease with(String part, String code, Map<String, String> otherHeaders) throws IOException {
        Manifest manifest = new Manifest();
        Attributes headers = manifest.getMainAttributes();
        headers.putValue("Manifest-Version", "1.0");
        headers.putValue("Bundle-ManifestVersion", "2");
        headers.putValue("Bundle-SymbolicName", "io.gregor." + Path.of(part).getFileName());
        headers.putValue("Bundle-Version", version.replace('-', '.'));
        headers.putValue("Export-Package", "own;version=\"" + version.replaceAll("-.*", "") + "\"");
        headers.putValue("Import-Package", "io.gregor.api");
        headers.putValue(
                "Gregor-Update",
                UPDATE_HEADERS.getOrDefault(Path.of(part).getFileName().toString(), "restart"));
        otherHeaders.forEach(headers::putValue);
        Files.createDirectories(jar(part).getParent());
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar(part)), manifest)) {
            out.putNextEntry(new JarEntry("META-INF/maven/pom.properties"));
            out.write(version.getBytes(UTF_8));
            out.putNextEntry(new JarEntry("Some.class"));
            out.write(code.getBytes(UTF_8));
        }
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.toList()) {
                Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
            }
        }
        return this;
    }

    Path jar(String part) {
        return directory.resolve(part + "-" + version + ".jar");
    }

    Distribution read() throws RefusedChangeException, IOException {
        return Distribution.in(directory);
    }
}
