package io.gregor.plugins.internal.jar;

import java.io.IOException;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.zip.ZipFile;

/** Tells code from other files that lie beside a plugin's jars. Immutable; any thread. */
final class LooseFiles {
    private static final Pattern CODE =
            Pattern.compile(".*\\.(class|so(\\.[\\d.]+)?|dylib|jnilib)", Pattern.CASE_INSENSITIVE | Pattern.DOTALL);

    private LooseFiles() {}

    /** A class, a native library, or an archive under any name, which a jar's {@code Class-Path} could name. */
    static boolean isCode(Path file) {
        if (CODE.matcher(String.valueOf(file.getFileName())).matches()) {
            return true;
        }
        try (ZipFile archive = new ZipFile(file.toFile())) {
            return archive.size() > 0;
        } catch (IOException noArchive) {
            return false;
        }
    }
}
