package io.gregor.itest.plugins;

import static io.gregor.itest.cluster.Waits.soon;

import io.gregor.itest.ShellSocket;
import io.gregor.itest.plugins.filters.WordFilter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Deploys and removes {@link WordFilter}. Immutable. */
final class WordPlugin {
    private WordPlugin() {}

    static void deploy(Path home) throws IOException {
        PluginJar.named(WordFilter.PLUGIN, "1.0.0")
                .imports(
                        "io.gregor.api",
                        "io.gregor.api.records",
                        "org.apache.kafka.common.config",
                        "org.apache.kafka.common.requests",
                        "org.osgi.framework")
                .activator(WordFilter.class)
                .writeTo(jar(home));
        soon().until(() ->
                ShellSocket.call(home, "plugin:list state=live").output().contains(WordFilter.PLUGIN));
    }

    static void remove(Path home) throws IOException {
        Files.deleteIfExists(jar(home));
        soon().until(() -> !ShellSocket.call(home, "plugin:list").output().contains(WordFilter.PLUGIN));
    }

    private static Path jar(Path home) {
        return home.resolve("deploy/words.jar");
    }
}
