package io.gregor.node.internal.config;

import java.nio.file.Path;

/** The configuration file of a tool that is given none. Immutable. */
public final class DefaultFile {
    private DefaultFile() {}

    /** {@code server.properties} in {@code GREGOR_CONFIG_DIR}, else in the distribution's {@code config}. */
    public static Path path() {
        String directory = System.getenv().getOrDefault("GREGOR_CONFIG_DIR", "");
        return directory.isEmpty()
                ? Path.of(System.getProperty("gregor.dist", ""), "config", "server.properties")
                : Path.of(directory, "server.properties");
    }
}
