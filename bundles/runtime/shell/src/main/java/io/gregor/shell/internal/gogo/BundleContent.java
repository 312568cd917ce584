package io.gregor.shell.internal.gogo;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URL;
import java.util.Arrays;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.osgi.framework.Bundle;

/** Compares an installed bundle with a jar. Immutable. */
final class BundleContent {
    private BundleContent() {}

    /** Whether the URL is a jar on this machine with exactly the files of the bundle. */
    static boolean isAt(String location, Bundle bundle) throws IOException {
        Enumeration<URL> found = bundle.findEntries("/", null, true);
        if (found == null || !location.startsWith("file:/") || !new File(URI.create(location)).isFile()) {
            return false;
        }
        List<URL> files = Collections.list(found).stream()
                .filter(url -> !url.getPath().endsWith("/"))
                .toList();
        try (ZipFile jar = new ZipFile(new File(URI.create(location)))) {
            for (URL file : files) {
                ZipEntry entry = jar.getEntry(file.getPath().substring(1));
                if (entry == null) {
                    return false;
                }
                try (InputStream own = file.openStream();
                        InputStream other = jar.getInputStream(entry)) {
                    if (!Arrays.equals(own.readAllBytes(), other.readAllBytes())) {
                        return false;
                    }
                }
            }
            return jar.stream().filter(entry -> !entry.isDirectory()).count() == files.size();
        }
    }
}
