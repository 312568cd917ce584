package io.gregor.itest.operator.plugin;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gregor.api.Request;
import io.gregor.api.RequestHandler;
import io.gregor.itest.operator.text.Text;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardWatchEventKinds;
import java.nio.file.WatchService;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.osgi.framework.BundleContext;

/** Responds with its version, that of its library, and a word whose key has another name in each version. Immutable. */
public final class Quoter implements RequestHandler {
    /** With a version, the name of a file in the home that keeps this version from starting. */
    public static final String GATE = "slow-start-";

    private static final long GATE_LIMIT_MS = 8_000;

    private final String text;

    public Quoter(BundleContext context, Map<String, Object> values) throws IOException, InterruptedException {
        int version = context.getBundle().getVersion().getMajor();
        awaitDeletion(Path.of(System.getProperty("gregor.home"), GATE + version));
        Object word = Objects.requireNonNull(values.get("word" + version), "it lacks its key");
        text = version + " " + Text.majorVersion() + " " + word;
    }

    private static void awaitDeletion(Path gate) throws IOException, InterruptedException {
        if (Files.exists(gate)) {
            try (WatchService watch = gate.getFileSystem().newWatchService()) {
                gate.getParent().register(watch, StandardWatchEventKinds.ENTRY_DELETE);
                if (Files.exists(gate)) {
                    watch.poll(GATE_LIMIT_MS, TimeUnit.MILLISECONDS);
                }
            }
        }
    }

    @Override
    public void handle(Request request) {
        request.respondBytes(UTF_8.encode(text));
    }
}
