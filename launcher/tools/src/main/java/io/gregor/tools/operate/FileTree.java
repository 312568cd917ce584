package io.gregor.tools.operate;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;

/** The files at and below some paths, which an editor or a build may be changing. It follows links. Immutable. */
record FileTree(List<Path> roots) {
    /** All files and folders. A missing root, a closed folder or a loop of links does not end the walk. */
    List<Path> paths() throws IOException {
        List<Path> found = new ArrayList<>();
        for (Path root : roots) {
            Files.walkFileTree(
                    root, Set.of(FileVisitOption.FOLLOW_LINKS), Integer.MAX_VALUE, new SimpleFileVisitor<>() {
                        @Override
                        public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
                            return visitFile(folder, attributes);
                        }

                        @Override
                        public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                            found.add(file);
                            return FileVisitResult.CONTINUE;
                        }

                        @Override
                        public FileVisitResult visitFileFailed(Path file, IOException fault) {
                            if (Files.exists(file)) {
                                found.add(file);
                            }
                            return FileVisitResult.CONTINUE;
                        }
                    });
        }
        return found;
    }

    /** The checksum of each file, except for editors' hidden files and backups. */
    Map<Path, Long> checksums() throws IOException {
        Map<Path, Long> checksums = new HashMap<>();
        for (Path file : paths()) {
            String name = String.valueOf(file.getFileName());
            if (Files.isRegularFile(file) && !name.startsWith(".") && !name.endsWith("~")) {
                CRC32 checksum = new CRC32();
                try (InputStream in = new CheckedInputStream(Files.newInputStream(file), checksum)) {
                    in.transferTo(OutputStream.nullOutputStream());
                } catch (IOException unreadable) {
                    // It counts as empty. If it stays unreadable, the build or the deployment says so.
                }
                checksums.put(file, checksum.getValue());
            }
        }
        return checksums;
    }
}
