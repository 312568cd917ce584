package io.gregor.plugins.internal.update;

import io.gregor.plugins.internal.jar.BundleManifest;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import org.osgi.framework.Constants;
import org.osgi.framework.Version;

/** Tells whether a file has changed between two releases. Every jar of Gregor has the release's version, which does not count. */
final class SameCode {
    private static final Set<String> OF_THE_BUILD =
            Set.of(Constants.BUNDLE_VERSION, "Implementation-Version", "Created-By", "Build-Jdk-Spec");

    /** The manifest, signatures, and Maven's description of the module. */
    private static final Pattern NO_CODE = Pattern.compile("META-INF/([^/]+\\.(MF|SF|RSA|DSA|EC)|maven/.*)");

    private SameCode() {}

    static boolean isIn(Path one, Path other) throws IOException {
        if (Files.mismatch(one, other) < 0) {
            return true;
        }
        if (!one.toString().endsWith(".jar")) {
            return false;
        }
        try (JarFile first = new JarFile(one.toFile(), false);
                JarFile second = new JarFile(other.toFile(), false)) {
            List<String> names = entries(first);
            if (!haveSameHeaders(one, other) || !names.equals(entries(second))) {
                return false;
            }
            for (String name : names) {
                if (!Arrays.equals(read(first, name), read(second, name))) {
                    return false;
                }
            }
            return true;
        }
    }

    /** A package without a version of its own is exported with that of its bundle. */
    private static boolean haveSameHeaders(Path one, Path other) throws IOException {
        Map<String, String> first = headers(one);
        Map<String, String> second = headers(other);
        String exports = first.get(Constants.EXPORT_PACKAGE);
        if (exports != null && !exports.equals(second.get(Constants.EXPORT_PACKAGE))) {
            first.put(Constants.EXPORT_PACKAGE, exports.replace(exported(first), exported(second)));
        }
        first.keySet().removeAll(OF_THE_BUILD);
        second.keySet().removeAll(OF_THE_BUILD);
        return first.equals(second);
    }

    private static String exported(Map<String, String> headers) {
        Version own = Version.parseVersion(headers.get(Constants.BUNDLE_VERSION));
        return ";version=\"" + own.getMajor() + "." + own.getMinor() + "." + own.getMicro() + "\"";
    }

    private static Map<String, String> headers(Path jar) throws IOException {
        Map<String, String> headers = new TreeMap<>();
        BundleManifest.headers(jar).forEach((name, value) -> headers.put(name.toString(), value.toString()));
        return headers;
    }

    private static List<String> entries(JarFile jar) {
        return jar.stream()
                .filter(entry -> !entry.isDirectory() || hasContent(jar, entry))
                .map(JarEntry::getName)
                .filter(name -> !NO_CODE.matcher(name).matches())
                .sorted()
                .toList();
    }

    /** Content in a directory entry is a change, so that the signature check sees it. */
    private static boolean hasContent(JarFile jar, JarEntry directory) {
        try (InputStream in = jar.getInputStream(directory)) {
            return in.read() >= 0;
        } catch (IOException damaged) {
            return true;
        }
    }

    private static byte[] read(JarFile jar, String name) throws IOException {
        try (InputStream in = jar.getInputStream(jar.getEntry(name))) {
            return in.readAllBytes();
        }
    }
}
