package io.gregor.plugins.internal.trial;

import io.gregor.plugins.internal.jar.PluginFolder;
import io.gregor.shared.properties.PluginFiles;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.utils.Utils;

/**
 * Keeps what served on this node before each of a plugin's last rollouts, for {@code change:undo}. That may be a version
 * that no rollout has brought. Owned by the deployer thread.
 *
 * @param folder has {@code NAME.replaced/DIGEST/FILE}
 */
record ReplacedPlugins(Path folder) {
    static final int KEPT = 10;

    /** Keeps a jar or folder under this file name, and returns its digest. */
    String add(String name, String file, Path content) throws IOException {
        String digest = PluginFiles.digest(content);
        Path version = place(name).resolve(digest);
        if (!Files.isDirectory(version)) {
            Path part = place(name).resolve("part");
            Utils.delete(part.toFile());
            PluginFolder.copy(content, part.resolve(file));
            Utils.atomicMoveWithFallback(part, version);
        }
        List<Path> others = new ArrayList<>(list(place(name)));
        others.remove(version);
        others.sort(Comparator.comparingLong(one -> -one.toFile().lastModified()));
        if (!others.isEmpty()) { // The times give the order, even if the clock has been set back.
            Files.setLastModifiedTime(
                    version, FileTime.fromMillis(others.get(0).toFile().lastModified() + 1_000));
        }
        for (Path oldest : others.stream().skip(KEPT - 1L).toList()) {
            Utils.delete(oldest.toFile());
        }
        return digest;
    }

    /** Returns the jar or folder with this digest, if it is kept and whole. */
    Optional<Path> find(String name, String digest) throws IOException {
        for (Path plugin : list(place(name).resolve(digest))) {
            if (PluginFiles.digest(plugin).equals(digest)) {
                return Optional.of(plugin);
            }
        }
        return Optional.empty();
    }

    /** Returns the kept jar or folder with this {@link PluginFiles#identity}. */
    Optional<Path> withIdentity(String name, String identity) throws IOException {
        for (Path version : list(place(name))) {
            for (Path plugin : list(version)) {
                if (PluginFiles.identity(plugin).equals(identity)) {
                    return Optional.of(plugin);
                }
            }
        }
        return Optional.empty();
    }

    private static List<Path> list(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(directory)) {
            return files.toList();
        }
    }

    private Path place(String name) {
        return folder.resolve(URLEncoder.encode(name, StandardCharsets.UTF_8) + ".replaced");
    }
}
