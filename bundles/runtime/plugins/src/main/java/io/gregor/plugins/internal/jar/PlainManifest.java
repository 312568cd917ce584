package io.gregor.plugins.internal.jar;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.Constants;
import org.osgi.framework.Version;

/**
 * Makes the manifest of a plain jar or a folder. The file name gives name and version, so that {@code rules-1.2.jar}
 * replaces {@code rules-1.1.jar}. Immutable.
 */
public final class PlainManifest {
    private static final String VERSION = "v?(\\d{1,9}(?:\\.\\d{1,9}){0,2})(?:[-.+_](.*))?";
    private static final Pattern VERSION_ALONE = Pattern.compile(VERSION, Pattern.DOTALL);
    private static final Pattern NAME_AND_VERSION = Pattern.compile("(.+?)-(" + VERSION + ")", Pattern.DOTALL);

    private PlainManifest() {}

    /**
     * Names a plugin.
     *
     * @param file the jar or the folder in {@code deploy/}
     * @param jars complete copies of its jars, under their own names
     * @throws RefusedChangeException if there is no class in them, or the name is one of Gregor's
     */
    static BundleManifest of(Path file, List<Path> jars) throws RefusedChangeException, IOException {
        String name = name(file);
        if (name.startsWith("io.gregor.")) {
            throw new RefusedChangeException(
                    "it is not an OSGi bundle, but its name is like those of Gregor's bundles", "rename it");
        }
        if (!hasClass(jars)) {
            throw new RefusedChangeException(
                    "it is not an OSGi bundle, and has no class", "deploy the jar with the plugin's classes");
        }
        Version version = inName(file);
        for (Path jar : jars) {
            if (version.equals(Version.emptyVersion)
                    && (jars.size() == 1 || name(jar).equals(name))) {
                version = ofJar(jar);
            }
        }
        return new BundleManifest(name, version, Set.of(), true);
    }

    /** A bundle that has this name and version, no content, and imports whatever is asked of it. */
    public static byte[] bundle(String name, String version) throws IOException {
        Manifest manifest = new Manifest();
        Attributes headers = manifest.getMainAttributes();
        headers.put(Attributes.Name.MANIFEST_VERSION, "1.0");
        headers.putValue(Constants.BUNDLE_MANIFESTVERSION, "2");
        headers.putValue(Constants.BUNDLE_SYMBOLICNAME, name);
        headers.putValue(Constants.BUNDLE_VERSION, version);
        headers.putValue(Constants.DYNAMICIMPORT_PACKAGE, "*");
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        new JarOutputStream(bytes, manifest).close();
        return bytes.toByteArray();
    }

    private static String stem(Path file) {
        return String.valueOf(file.getFileName()).replaceFirst("(?<=.)\\.jar$", "");
    }

    private static String name(Path file) {
        Matcher parts = NAME_AND_VERSION.matcher(stem(file));
        return (parts.matches() ? parts.group(1) : stem(file)).replaceAll("[^\\p{L}\\p{N}._-]", "-");
    }

    private static Version inName(Path file) {
        Matcher parts = NAME_AND_VERSION.matcher(stem(file));
        return version(parts.matches() ? parts.group(2) : null);
    }

    private static Version ofJar(Path jar) throws IOException {
        Version named = inName(jar);
        return named.equals(Version.emptyVersion)
                ? version(BundleManifest.headers(jar).getValue(Attributes.Name.IMPLEMENTATION_VERSION))
                : named;
    }

    /** Turns {@code 1.2-SNAPSHOT} into {@code 1.2.0.SNAPSHOT}, and anything unlike a version into {@code 0.0.0}. */
    private static Version version(@Nullable String text) {
        Matcher parts = VERSION_ALONE.matcher(Objects.requireNonNullElse(text, ""));
        if (!parts.matches()) {
            return Version.emptyVersion;
        }
        Version numbers = Version.parseVersion(parts.group(1));
        String rest = Objects.requireNonNullElse(parts.group(2), "").replaceAll("[^\\w-]", "-");
        return new Version(numbers.getMajor(), numbers.getMinor(), numbers.getMicro(), rest);
    }

    private static boolean hasClass(List<Path> jars) throws IOException {
        for (Path jar : jars) {
            try (JarFile file = new JarFile(jar.toFile(), false)) {
                if (file.stream().anyMatch(entry -> entry.getName().endsWith(".class"))) {
                    return true;
                }
            }
        }
        return false;
    }
}
