package io.gregor.plugins.internal.deploy;

import io.gregor.plugins.internal.jar.CompiledSources;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.kafka.common.utils.Utils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes the times of the files agree with the {@link ServingOrder}. Release 0.4 goes by those times, and is to serve the same
 * versions after a rollback. Owned by the deployer thread.
 */
final class FileTimes {
    private static final Logger LOGGER = LoggerFactory.getLogger("io.gregor.plugins.internal.Deployment");

    /** A file system may give the same time to all changes within some milliseconds. */
    private static final int ATTEMPTS = 20;

    private FileTimes() {}

    /** Sets the mode of the latest version's file to what it is, if another file has changed later. That renews only its ctime. */
    static void align(PluginVersions all, CompiledSources sources) {
        List<Path> files = all.inOrder().stream()
                .filter(one -> !one.isStock() && !one.isOverwritten())
                .map(one -> sources.contentOf(one.file(), one.version()))
                .toList();
        try {
            for (int i = 0; i < ATTEMPTS && files.size() > 1 && !isLatest(files); i++) {
                Utils.sleep(Math.min(i, 1));
                Files.setPosixFilePermissions(files.get(0), Files.getPosixFilePermissions(files.get(0)));
            }
        } catch (IOException readOnly) {
            LOGGER.debug("the time of a file stays as it is: file={}", files.get(0), readOnly);
        }
    }

    private static boolean isLatest(List<Path> files) throws IOException {
        for (Path other : files.subList(1, files.size())) {
            if (KeptJars.changed(other).compareTo(KeptJars.changed(files.get(0))) >= 0) {
                return false;
            }
        }
        return true;
    }
}
