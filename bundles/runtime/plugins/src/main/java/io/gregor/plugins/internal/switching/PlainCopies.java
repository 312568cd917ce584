package io.gregor.plugins.internal.switching;

import io.gregor.internal.resident.plugins.PluginsState.PluginCode;
import io.gregor.plugins.internal.code.PlainCode;
import io.gregor.plugins.internal.jar.JarIntake;
import io.gregor.plugins.internal.jar.PluginFolder;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.apache.kafka.common.utils.Utils;

/**
 * Keeps the private copy of a plain plugin for as long as any object of its classes exists. Each installation deletes
 * the copies whose class loaders have been collected. Owned by the deployer thread.
 */
final class PlainCopies {
    private final Map<Path, WeakReference<PluginCode>> loaders;

    PlainCopies(Map<Path, WeakReference<PluginCode>> loaders) {
        this.loaders = loaders;
    }

    /** Moves the copy out of the intake's reach, and creates its class loader. */
    PlainCode load(String name, JarIntake.CheckedJar taken, PluginCode imports) throws IOException {
        deleteUnused();
        Path kept = Files.move(
                taken.copy(),
                taken.copy().resolveSibling("loaded-" + taken.copy().getFileName()));
        PlainCode code = new PlainCode(name, PluginFolder.classPath(kept), imports);
        loaders.put(kept, new WeakReference<>(code));
        return code;
    }

    private void deleteUnused() throws IOException {
        for (Map.Entry<Path, WeakReference<PluginCode>> one :
                Map.copyOf(loaders).entrySet()) {
            if (one.getValue().refersTo(null)) {
                loaders.remove(one.getKey());
                Utils.delete(one.getKey().toFile());
            }
        }
    }
}
