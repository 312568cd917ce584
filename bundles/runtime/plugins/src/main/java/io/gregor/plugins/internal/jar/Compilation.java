package io.gregor.plugins.internal.jar;

import io.gregor.shared.properties.PluginFiles;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.Utils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One run of the compiler's process, in a directory of its own. Owned by the deployer thread. */
final class Compilation {
    static final String STAMP = PluginFiles.SOURCE_HEADER;

    static final String OUTPUT = "output";
    static final String BUNDLE = "bundle.jar";
    static final String REFUSAL = "refusal";
    static final long LIMIT_MS = 60_000;

    private static final Logger LOGGER = LoggerFactory.getLogger(CompiledSources.class);
    private static final int SHOWN_LINES = 3;
    private static final int SHOWN_CHARS = 500;

    private final SourceFile source;
    private final Path directory;
    private final Time time;
    private final Process process;
    private final long deadlineMs;

    /** Starts the process. */
    interface Starter {
        /** A text that differs if the source, or what it is compiled against, differs. */
        String stamp(SourceFile source);

        /** The process leaves {@link #BUNDLE} or {@link #REFUSAL} in the directory, and its own words in {@link #OUTPUT}. */
        Process start(SourceFile source, List<Path> libraries, Path directory)
                throws RefusedChangeException, IOException;
    }

    /** Empties the directory first. */
    Compilation(Starter starter, SourceFile source, List<Path> libraries, Path directory, Time time)
            throws RefusedChangeException, IOException {
        this.source = source;
        this.directory = directory;
        this.time = time;
        Utils.delete(directory.toFile());
        process = starter.start(source, libraries, Files.createDirectories(directory));
        deadlineMs = time.hiResClockMs() + LIMIT_MS;
        LOGGER.info("compiling a plugin: file={} version={}", source.path(), source.version());
    }

    boolean isOf(SourceFile other) {
        return source.path().equals(other.path()) && source.digest().equals(other.digest());
    }

    /** Whether {@link #bundle} would not wait. */
    boolean isOver() {
        return !process.isAlive() || time.hiResClockMs() >= deadlineMs;
    }

    /** Waits for the process, and returns its jar, which stays until {@link #close}. */
    Path bundle() throws RefusedChangeException, IOException {
        try {
            if (!process.waitFor(deadlineMs - time.hiResClockMs(), TimeUnit.MILLISECONDS)) {
                throw new RefusedChangeException(
                        "the compiler has not finished: limitMs=" + LIMIT_MS,
                        "save the file again when the machine is less busy, or deploy a jar");
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the node stops");
        }
        if (process.exitValue() != 0) {
            throw new RefusedChangeException(
                    "the compiler has failed: status=" + process.exitValue() + " " + firstWords(),
                    "check the machine's free memory and the home's disk, and save the file again");
        }
        if (Files.exists(directory.resolve(REFUSAL))) {
            List<String> lines = Files.readAllLines(directory.resolve(REFUSAL));
            throw new RefusedChangeException(lines.get(0), lines.get(1));
        }
        return directory.resolve(BUNDLE);
    }

    private String firstWords() throws IOException {
        try (Stream<String> lines = Files.lines(directory.resolve(OUTPUT), StandardCharsets.ISO_8859_1)) {
            String words = lines.limit(SHOWN_LINES).collect(Collectors.joining(" "));
            return words.substring(0, Math.min(SHOWN_CHARS, words.length())).replaceAll("[^!-~]++", " ");
        }
    }

    /** Kills the process if it still runs, and deletes its files. */
    void close() {
        try {
            process.destroyForcibly().waitFor(1, TimeUnit.SECONDS);
            Utils.delete(directory.toFile());
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        } catch (IOException fault) {
            LOGGER.debug("the compiler's files stay until the next start: directory={}", directory, fault);
        }
    }
}
