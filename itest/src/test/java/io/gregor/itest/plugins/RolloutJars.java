package io.gregor.itest.plugins;

import io.gregor.itest.plugins.trial.ProduceActivator;
import java.io.IOException;
import java.nio.file.Path;

/** Writes versions of a plugin that every Produce request passes. Immutable. */
public final class RolloutJars {
    public static final String NAME = "io.gregor.itest.rollout";

    private RolloutJars() {}

    /** A filter that does no harm. */
    public static Path good(Path directory) throws IOException {
        return write(directory, "good", "1.0.0");
    }

    /** A handler that always throws. */
    public static Path throwing(Path directory) throws IOException {
        return write(directory, "throwing", "1.1.0");
    }

    /** A filter that takes 200 ms. */
    public static Path slow(Path directory) throws IOException {
        return write(directory, "slow", "1.2.0");
    }

    private static Path write(Path directory, String behaviour, String version) throws IOException {
        return PluginJar.named(NAME, version)
                .imports("io.gregor.api", "org.osgi.framework")
                .header(ProduceActivator.BEHAVIOUR, behaviour)
                .activator(ProduceActivator.class)
                .classes(ProduceActivator.Delay.class)
                .writeTo(directory.resolve("rollout-" + version + ".jar"));
    }
}
