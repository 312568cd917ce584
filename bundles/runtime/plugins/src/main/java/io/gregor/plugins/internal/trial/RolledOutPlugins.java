package io.gregor.plugins.internal.trial;

import io.gregor.plugins.internal.jar.PluginFolder;
import io.gregor.shared.payload.JsonPayload;
import io.gregor.shared.properties.PluginFiles;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps what the last two rollouts of each plugin and {@code .cfg} file have brought, for other brokers and {@code plugin:undo}. The files in {@code deploy/}
 * cannot tell that: on the node where an author edits, they have long been overwritten. Owned by the deployer thread.
 *
 * @param folder has {@code NAME.last/FILE} and {@code NAME.previous/FILE}; a removal has no file. {@code NAME.offered/FILE} is
 *     what a rollout is about to keep, and {@code NAME.together} has the notes of a last rollout of several files
 */
record RolledOutPlugins(Path folder) {
    private static final Logger LOGGER = LoggerFactory.getLogger(RolledOutPlugins.class);

    record Together(Map<String, String> notes) {}

    /** Notes a rollout of this jar or folder, or with null a removal. One that is repeated counts once. */
    void add(String name, @Nullable Path plugin) {
        Path last = place(name, "last");
        Path previous = place(name, "previous");
        Path part = place(name, "part");
        try {
            Files.deleteIfExists(place(name, "together"));
            Optional<Path> known = content(last);
            if (digest(known).equals(digest(Optional.ofNullable(plugin)))) {
                Utils.delete(place(name, "offered").toFile());
                return;
            }
            Utils.delete(part.toFile());
            if (plugin != null) {
                PluginFolder.copy(plugin, part.resolve(plugin.getFileName()));
            }
            Utils.delete(previous.toFile());
            if (known.isPresent()) {
                Files.move(last, previous);
            }
            if (plugin != null) {
                Utils.atomicMoveWithFallback(part, last);
            }
            Utils.delete(place(name, "offered").toFile());
        } catch (IOException fault) {
            report(name, fault);
        }
    }

    /** Keeps the file of a rollout that the cluster may record before this node has kept it. */
    void offer(String name, Path plugin) throws IOException {
        Utils.delete(place(name, "offered").toFile());
        PluginFolder.copy(plugin, place(name, "offered").resolve(plugin.getFileName()));
        Utils.flushDir(place(name, "offered"));
    }

    /** Returns the jar, folder or salted file with this digest, if it is kept and whole. */
    Optional<Path> find(String name, String digest) throws IOException {
        for (String which : List.of("last", "offered", "previous")) {
            Optional<Path> kept = content(place(name, which));
            if (kept.isPresent() && digest(kept).equals(digest)) {
                return kept;
            }
        }
        return Optional.empty();
    }

    /** What the last rollout has brought; empty if there was none, or it was a removal. */
    Optional<Path> last(String name) throws IOException {
        return content(place(name, "last"));
    }

    /** Notes that the last rollout of this name had several files. */
    void together(String name, Map<String, String> notes) {
        try {
            JsonPayload.store(place(name, "together"), new Together(notes));
        } catch (IOException fault) {
            report(name, fault);
        }
    }

    /** The notes of this name's last rollout, if that had several files. */
    Optional<Map<String, String>> together(String name) throws IOException {
        Path file = place(name, "together");
        return Files.exists(file)
                ? Optional.of(JsonPayload.read(Files.readAllBytes(file), Together.class)
                        .notes())
                : Optional.empty();
    }

    /** A node that has missed rollouts does not know which came before the last one. */
    void forgetPrevious(String name) {
        try {
            Utils.delete(place(name, "previous").toFile());
        } catch (IOException fault) {
            report(name, fault);
        }
    }

    private static void report(String name, IOException fault) {
        LOGGER.error(
                "plugin:undo on this node may not find the right version: plugin={} reason={}; check the disk of the home",
                name,
                fault.toString());
    }

    /** What the rollout before the last one has brought; empty if there was none, or it was a removal. */
    Optional<Path> previous(String name) throws IOException {
        return content(place(name, "previous"));
    }

    /** The digest of what the last rollout has brought; empty if there was none, or it was a removal. */
    String lastDigest(String name) throws IOException {
        return digest(content(place(name, "last")));
    }

    private static Optional<Path> content(Path place) throws IOException {
        if (!Files.isDirectory(place)) {
            return Optional.empty();
        }
        try (Stream<Path> files = Files.list(place)) {
            return files.findFirst();
        }
    }

    private static String digest(Optional<Path> plugin) throws IOException {
        return plugin.isEmpty() ? "" : PluginFiles.digest(plugin.get());
    }

    private Path place(String name, String which) {
        return folder.resolve(URLEncoder.encode(name, StandardCharsets.UTF_8) + "." + which);
    }
}
