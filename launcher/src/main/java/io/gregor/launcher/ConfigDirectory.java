package io.gregor.launcher;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/** Where the configuration files are: in {@code GREGOR_CONFIG_DIR}, else in the distribution. Immutable. */
record ConfigDirectory(Path path, Path ofDistribution) {
    private static final String VARIABLE = "GREGOR_CONFIG_DIR";

    /** Refuses a directory that does not exist. */
    static ConfigDirectory of(Map<String, String> environment, Path distribution) {
        Path shipped = distribution.resolve("config");
        String chosen = environment.getOrDefault(VARIABLE, "");
        if (!chosen.isEmpty() && !Files.isDirectory(Path.of(chosen))) {
            throw new StartRefusedException(VARIABLE + "=" + chosen + " must be a directory (environment)");
        }
        return new ConfigDirectory(chosen.isEmpty() ? shipped : Path.of(chosen).toAbsolutePath(), shipped);
    }

    Path serverProperties() {
        return path.resolve("server.properties");
    }

    /** The distribution's file serves if the directory has none. */
    Path logback() {
        Path own = path.resolve("logback.xml");
        return Files.exists(own) ? own : ofDistribution.resolve("logback.xml");
    }
}
