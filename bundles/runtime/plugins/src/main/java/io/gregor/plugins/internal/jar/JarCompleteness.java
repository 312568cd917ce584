package io.gregor.plugins.internal.jar;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.Enumeration;
import java.util.zip.CRC32;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;

/** Detects a jar that is still being written. In a complete jar, every entry is readable and has the right checksum. */
final class JarCompleteness {
    private static final int BUFFER_BYTES = 64 * 1024;

    private JarCompleteness() {}

    static boolean isComplete(Path jar) {
        try (ZipFile file = new ZipFile(jar.toFile())) {
            byte[] buffer = new byte[BUFFER_BYTES];
            for (Enumeration<? extends ZipEntry> all = file.entries(); all.hasMoreElements(); ) {
                if (!isComplete(file, all.nextElement(), buffer)) {
                    return false;
                }
            }
            return true;
        } catch (IOException | IllegalArgumentException incomplete) {
            return false;
        }
    }

    private static boolean isComplete(ZipFile file, ZipEntry entry, byte[] buffer) throws IOException {
        CRC32 sum = new CRC32();
        long bytes = 0;
        try (InputStream content = file.getInputStream(entry)) {
            if (content == null) {
                throw new ZipException("no content: entry=" + entry.getName());
            }
            for (int read = content.read(buffer); read >= 0; read = content.read(buffer)) {
                sum.update(buffer, 0, read);
                bytes += read;
            }
        }
        return bytes == entry.getSize() && sum.getValue() == entry.getCrc();
    }
}
