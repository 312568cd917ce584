package io.gregor.plugins.internal.jar;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.Constants;
import org.osgi.framework.Version;

/**
 * The relevant headers of a plugin's manifest. Immutable.
 *
 * @param symbolicName identifies the plugin across versions
 * @param exports the names of the exported packages
 * @param isPlain whether {@link PlainManifest} has made it up, for a folder or for a jar that is not a bundle
 */
public record BundleManifest(String symbolicName, Version version, Set<String> exports, boolean isPlain) {
    private static final String HOW_TO_MAKE_ONE =
            "build it with bnd-maven-plugin, as the archetype io.gregor:plugin-archetype does (docs/extend/project.md)";

    /**
     * Reads the manifest of a jar.
     *
     * @throws RefusedChangeException if the jar is not a bundle, is a fragment or has an invalid version
     */
    public static BundleManifest read(Path jar) throws RefusedChangeException, IOException {
        return of(headers(jar));
    }

    /** Whether the jar claims to be an OSGi bundle. */
    static boolean isBundle(Path jar) throws IOException {
        Attributes headers = headers(jar);
        return headers.getValue(Constants.BUNDLE_SYMBOLICNAME) != null
                && headers.getValue(Constants.BUNDLE_MANIFESTVERSION) != null;
    }

    /** The main section of the jar's manifest; empty if it has none. */
    public static Attributes headers(Path jar) throws IOException {
        try (JarFile file = new JarFile(jar.toFile(), false)) {
            Manifest manifest = file.getManifest();
            return manifest == null ? new Attributes() : manifest.getMainAttributes();
        }
    }

    static BundleManifest of(Attributes attributes) throws RefusedChangeException {
        String name = attributes.getValue(Constants.BUNDLE_SYMBOLICNAME);
        if (name == null
                || withoutDirectives(name).isEmpty()
                || attributes.getValue(Constants.BUNDLE_MANIFESTVERSION) == null) {
            throw new RefusedChangeException(
                    "it is not an OSGi bundle: its manifest has no Bundle-SymbolicName", HOW_TO_MAKE_ONE);
        }
        if (attributes.getValue(Constants.FRAGMENT_HOST) != null) {
            throw new RefusedChangeException(
                    "it is a fragment of another bundle (Fragment-Host), which cannot be attached while the host runs",
                    "put its classes into a bundle of their own");
        }
        return new BundleManifest(
                withoutDirectives(name),
                version(attributes.getValue(Constants.BUNDLE_VERSION)),
                names(attributes.getValue(Constants.EXPORT_PACKAGE)),
                false);
    }

    private static Version version(@Nullable String text) throws RefusedChangeException {
        try {
            return Version.parseVersion(text);
        } catch (IllegalArgumentException fault) {
            throw new RefusedChangeException(
                    "Bundle-Version=" + text + " is not a valid version",
                    "write it as 1.2.3 or 1.2.3.anything in the build");
        }
    }

    /** The names in a header whose attributes may have commas between quotes. */
    private static Set<String> names(@Nullable String header) {
        Set<String> names = new TreeSet<>();
        if (header != null) {
            for (String clause : header.replaceAll("\"[^\"]*\"", "").split(",", -1)) {
                for (String part : clause.split(";", -1)) {
                    if (!part.contains("=")) {
                        names.add(part.trim());
                    }
                }
            }
        }
        return names;
    }

    private static String withoutDirectives(String header) {
        int end = header.indexOf(';');
        return (end < 0 ? header : header.substring(0, end)).trim();
    }
}
