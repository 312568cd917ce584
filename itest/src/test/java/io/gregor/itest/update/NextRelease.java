package io.gregor.itest.update;

import io.gregor.itest.GregorProcess;
import io.gregor.itest.plugins.PluginJar;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.function.Consumer;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.stream.Stream;
import org.osgi.framework.BundleActivator;
import org.osgi.framework.Constants;

/** A copy of the distribution with another version, in which a test changes bundles. Immutable. */
record NextRelease(Path directory, String version) {
    /** The bundles that need no restart. */
    static final List<String> LIVE = List.of(
            "handlers-admin",
            "handlers-cluster",
            "handlers-data",
            "handlers-groups",
            "handlers-transactions",
            "security-sasl",
            "security-tls",
            "cluster",
            "console",
            "http",
            "prometheus",
            "quotas",
            "shell",
            "telemetry");

    static NextRelease in(Path parent, String version) throws IOException {
        Path directory = parent.resolve("gregor-" + version);
        Files.createDirectory(
                directory, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        for (String folder : List.of("bin", "lib", "bundles", "config")) {
            try (Stream<Path> files = Files.walk(GregorProcess.DISTRIBUTION.resolve(folder))) {
                for (Path file :
                        files.filter(one -> !one.toString().contains(".jsa")).toList()) {
                    String path = GregorProcess.DISTRIBUTION.relativize(file).toString();
                    own(Files.copy(
                            file, directory.resolve(path.replaceAll("launcher-.*", "launcher-" + version + ".jar"))));
                }
            }
        }
        return new NextRelease(directory, version);
    }

    /** Whatever the umask, nobody else can write to it. */
    private static void own(Path file) throws IOException {
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
    }

    /** Gives these bundles this version and one more file. */
    NextRelease changing(List<String> bundles) throws IOException {
        for (String bundle : bundles) {
            changing(bundle, jar -> {});
        }
        return this;
    }

    NextRelease changing(String bundle, Consumer<PluginJar> change) throws IOException {
        Path file = jarOf(bundle);
        PluginJar jar = PluginJar.plain();
        try (JarFile old = new JarFile(file.toFile())) {
            old.getManifest()
                    .getMainAttributes()
                    .forEach((name, value) -> jar.header(name.toString(), value.toString()));
            for (JarEntry entry : old.stream().toList()) {
                if (!entry.getName().equals(JarFile.MANIFEST_NAME)) {
                    jar.file(entry.getName(), old.getInputStream(entry).readAllBytes());
                }
            }
        }
        change.accept(jar.header(Constants.BUNDLE_VERSION, version).text("release.txt", version));
        own(jar.writeTo(file));
        return this;
    }

    /** The activator finds the framework and the API whatever the bundle imports. */
    NextRelease activating(String bundle, Class<? extends BundleActivator> activator, Consumer<PluginJar> more)
            throws IOException {
        return changing(
                bundle,
                jar -> more.accept(jar.activator(activator)
                        .header(Constants.DYNAMICIMPORT_PACKAGE, "org.osgi.framework,io.gregor.api")));
    }

    Path jarOf(String bundle) throws IOException {
        try (Stream<Path> files = Files.walk(directory.resolve("bundles"))) {
            return files.filter(file -> file.getFileName().toString().matches(bundle + "-[0-9].*\\.jar"))
                    .findFirst()
                    .orElseThrow();
        }
    }

    /** Packs it as a release is packed. */
    Path archive() throws IOException, InterruptedException {
        Path archive = Path.of(directory + ".tar.gz");
        ProcessBuilder tar = new ProcessBuilder("tar", "-czf", archive.toString(), "gregor-" + version);
        if (tar.directory(directory.getParent().toFile()).start().waitFor() != 0) {
            throw new IOException("tar has failed");
        }
        own(archive);
        return archive;
    }
}
