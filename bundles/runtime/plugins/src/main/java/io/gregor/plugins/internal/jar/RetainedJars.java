package io.gregor.plugins.internal.jar;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A folder of the home with copies of jars that the next start needs, and may not find in {@code deploy/}. Whoever loads
 * one puts it through the {@link JarIntake} again. Owned by the deployer thread.
 */
public final class RetainedJars {
    private static final Logger LOGGER = LoggerFactory.getLogger(JarIntake.class);

    private final Path directory;
    private @Nullable Map<String, Path> stored;
    private boolean hasFailed;

    public RetainedJars(Path directory) {
        this.directory = directory;
    }

    /** The copy with this name. It may not exist. */
    public Path of(String name) {
        return directory.resolve(name);
    }

    /** All copies, sorted. */
    public List<Path> all() {
        return Stream.of(Objects.requireNonNullElse(directory.toFile().list(), new String[0]))
                .filter(name -> !name.startsWith("."))
                .sorted()
                .map(this::of)
                .toList();
    }

    /** Stores these jars durably under their names. It touches the disk only if they differ from those of the last call. */
    public void store(Map<String, Path> jars, boolean deletesOthers) {
        Map<String, Path> wanted = new HashMap<>(jars);
        if (!deletesOthers) {
            all().forEach(copy -> wanted.putIfAbsent(String.valueOf(copy.getFileName()), copy));
        }
        if (wanted.equals(stored)) {
            return;
        }
        try {
            for (Map.Entry<String, Path> jar : jars.entrySet()) {
                write(jar.getValue(), of(jar.getKey()));
            }
            for (Path copy : all()) {
                if (!wanted.containsKey(String.valueOf(copy.getFileName()))) {
                    Files.delete(copy);
                }
            }
            stored = wanted;
            hasFailed = false;
        } catch (IOException fault) {
            if (!hasFailed) {
                LOGGER.error(
                        "a plugin may not work after a restart: directory={} reason={}; check the disk of the home",
                        directory,
                        fault.toString());
            }
            stored = null;
            hasFailed = true;
        }
    }

    private void write(Path jar, Path copy) throws IOException {
        if (Files.notExists(copy) || Files.mismatch(jar, copy) >= 0) {
            Path part = of(".part");
            Files.deleteIfExists(part);
            PluginFolder.copy(jar, part);
            Utils.atomicMoveWithFallback(part, copy);
        }
    }
}
