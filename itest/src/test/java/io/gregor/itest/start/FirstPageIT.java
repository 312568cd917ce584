package io.gregor.itest.start;

import io.gregor.itest.GregorProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows docs/start.md. Owned by the test thread. */
class FirstPageIT {
    private static final Path ROOT = Path.of("..");
    private static final Pattern PORT = Pattern.compile("(?<=127\\.0\\.0\\.1:)\\d+");

    private final Map<String, String> freePorts = new HashMap<>();

    @Test
    void eachStepPrintsWhatThePageShows(@TempDir Path home) throws Exception {
        // Archives of other versions may be left from earlier builds.
        String page = onFreePorts(ROOT.resolve("docs/start.md"))
                .replace("gregor-*.tar.gz", "gregor-" + System.getProperty("gregor.version") + ".tar.gz");
        Files.writeString(
                home.resolve("server.properties"),
                onFreePorts(GregorProcess.DISTRIBUTION.resolve("config/server.properties")));

        new WalkThrough(home, ROOT, Map.of("GREGOR_CONFIG_DIR", home.toString())).follow(page, 6);
    }

    /** A port gets the same replacement in the page and in the node's configuration. */
    private String onFreePorts(Path file) throws IOException {
        return PORT.matcher(Files.readString(file))
                .replaceAll(port ->
                        freePorts.computeIfAbsent(port.group(), fixed -> String.valueOf(GregorProcess.freePort())));
    }
}
