package io.gregor.testkit;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/** Immutable. Unpacks and deletes whole folders. */
public final class Folders {
    private Folders() {}

    /** Unpacks an archive of this project's own build without its many licenses, and closes the stream. */
    public static void unzip(InputStream archive, Path folder) throws IOException {
        byte[] buffer = new byte[256 * 1024];
        try (ZipInputStream zip = new ZipInputStream(new BufferedInputStream(archive))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                Path file = folder.resolve(entry.getName());
                if (!entry.isDirectory() && !entry.getName().startsWith("licenses/")) {
                    Files.createDirectories(file.getParent());
                    try (OutputStream out = Files.newOutputStream(file, StandardOpenOption.CREATE_NEW)) {
                        for (int count = zip.read(buffer); count > 0; count = zip.read(buffer)) {
                            out.write(buffer, 0, count);
                        }
                    }
                }
            }
        }
    }

    /** Deletes a folder with all that is in it. */
    public static void delete(Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.deleteIfExists(file);
            }
        }
    }
}
