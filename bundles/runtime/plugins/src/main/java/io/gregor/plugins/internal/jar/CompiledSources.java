package io.gregor.plugins.internal.jar;

import io.gregor.internal.plugin.Updates.Release;
import io.gregor.shared.properties.DeployFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.Constants;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The bundles of source files. For {@code deploy/NAME.java}, the folder {@code compiled/} of the home has the last version
 * that was live as {@code NAME.jar}, and a later one as {@code NAME.next}. So a restart needs no compiler, and brings back
 * what served, whatever the file has become since. Once that version is replaced or removed, it stays as {@code NAME.previous},
 * because it may have the only copy of its source. Owned by the deployer thread.
 */
public final class CompiledSources {
    private static final Logger LOGGER = LoggerFactory.getLogger(CompiledSources.class);
    private static final String NEXT = ".next";

    private final DeployFolder deploy;
    private final Path work;
    private final Compilation.Starter compiler;
    private final Time time;
    private List<Path> libraries = List.of();

    /** The compilation that {@link #compileAhead} has started in the background, if any. */
    private @Nullable Compilation ahead;

    /**
     * Compiles with the last of these releases.
     *
     * @param work a directory for temporary files that belongs to this process alone
     */
    public CompiledSources(Path home, Path work, AtomicReference<List<Release>> releases, Time time) {
        this(
                home,
                work,
                new SourceCompiler(
                        () -> Objects.requireNonNull(releases.get()).stream().reduce((earlier, later) -> later)),
                time);
    }

    CompiledSources(Path home, Path work, Compilation.Starter compiler, Time time) {
        this.deploy = DeployFolder.of(home);
        this.work = work;
        this.compiler = compiler;
        this.time = time;
    }

    /** Compiles in the background, in place of any other content. Returns whether {@link #copyBundle} would not wait. */
    boolean compileAhead(SourceFile source) throws RefusedChangeException, IOException {
        if (built(source).isPresent()) {
            return true;
        }
        if (ahead == null || !ahead.isOf(source)) {
            cancel();
            ahead = new Compilation(compiler, source, libraries, work.resolve("ahead"), time);
        }
        return ahead.isOver();
    }

    /** Sets the checked jars that source files can import from. Returns whether one of them is new. */
    public boolean compileAgainst(List<Path> jars) {
        boolean hasNew = !libraries.containsAll(jars);
        if (!libraries.equals(jars)) {
            libraries = jars;
            cancel();
        }
        return hasNew;
    }

    /** The jars that source files can import from. */
    public List<Path> libraries() {
        return libraries;
    }

    /** Drops a bundle that has never been live, so that its source is compiled again. */
    public void dropNext(Path source) {
        try {
            Files.deleteIfExists(next(source));
        } catch (IOException fault) {
            LOGGER.warn("a source file is not compiled again: file={} reason={}; edit it", source, fault.toString());
        }
    }

    /** Ends what {@link #compileAhead} has begun. */
    public void cancel() {
        if (ahead != null) {
            ahead.close();
            ahead = null;
        }
    }

    /** Waits for the compiler, unless this content has been built before. */
    void copyBundle(SourceFile source, Path copy) throws RefusedChangeException, IOException {
        Optional<Path> built = built(source);
        if (built.isPresent()) {
            Files.copy(built.get(), copy);
            return;
        }
        Compilation compilation = ahead;
        if (compilation != null && compilation.isOf(source)) {
            ahead = null;
        } else {
            compilation = new Compilation(compiler, source, libraries, work.resolve("now"), time);
        }
        try {
            Files.move(compilation.bundle(), copy);
        } finally {
            compilation.close();
        }
        if (isDeployed(source.path())) {
            storeNext(source.path(), copy);
        }
    }

    /** Refuses a bundle that cannot be stored, because a restart would silently go back to the version before it. */
    private void storeNext(Path source, Path bundle) throws RefusedChangeException {
        try {
            Files.deleteIfExists(next(source));
            PluginFolder.copy(bundle, next(source));
        } catch (IOException fault) {
            throw new RefusedChangeException(
                    "its bundle cannot be stored: " + fault, "check the disk of the home, and save the file again");
        }
    }

    private Optional<Path> built(SourceFile source) {
        return stored(source.path(), Compilation.STAMP, compiler.stamp(source));
    }

    /** Whether the last good version was built from exactly this content, for the running release. */
    boolean isLastGood(SourceFile source) {
        return built(source).equals(Optional.of(deploy.compiled(source.path())));
    }

    /** The jar of the last version of a source file that was live. */
    public Optional<Path> lastGood(Path file) {
        return isDeployed(file) ? Optional.of(deploy.compiled(file)).filter(Files::exists) : Optional.empty();
    }

    /** What holds this version of a plugin: for a source file its stored bundle, and otherwise the file itself. */
    public Path contentOf(Path file, String version) {
        return stored(file, Constants.BUNDLE_VERSION, version).orElse(file);
    }

    /** Notes that this version is live. Does nothing for a jar or a folder. */
    public void markGood(Path file, String version) {
        try {
            if (isDeployed(file) && has(next(file), Constants.BUNDLE_VERSION, version)) {
                retire(file);
                Files.move(next(file), deploy.compiled(file), StandardCopyOption.ATOMIC_MOVE);
                Utils.flushDir(deploy.compiled());
            }
        } catch (IOException fault) {
            LOGGER.error(
                    "a restart may bring back an earlier version: file={} reason={}; check the disk of the home",
                    file,
                    fault.toString());
        }
    }

    /** Retires the bundle of a source file that is gone. Does nothing for a jar or a folder. */
    public void forget(Path file) {
        try {
            if (isDeployed(file) && Files.notExists(file)) {
                Files.deleteIfExists(next(file));
                retire(file);
                Files.deleteIfExists(deploy.compiled(file));
            }
        } catch (IOException fault) {
            LOGGER.warn("the bundle of a deleted source file stays: file={} reason={}", file, fault.toString());
        }
    }

    /** Retires the bundles of the source files that were deleted while the node was down. */
    public void tidy() {
        for (String name : Objects.requireNonNullElse(deploy.compiled().toFile().list(), new String[0])) {
            forget(deploy.folder().resolve(name.replaceFirst("\\.(jar|next)$", ".java")));
        }
    }

    /** Keeps the last good jar as the previous one. It copies, so that a crash never leaves a source file without its last good version. */
    private void retire(Path source) throws IOException {
        if (Files.exists(deploy.compiled(source))) {
            Path previous = deploy.compiled().resolve(DeployFolder.className(source) + ".previous");
            Files.copy(deploy.compiled(source), previous, StandardCopyOption.REPLACE_EXISTING);
        }
    }

    private Optional<Path> stored(Path file, String header, String value) {
        return isDeployed(file)
                ? Stream.of(deploy.compiled(file), next(file))
                        .filter(jar -> has(jar, header, value))
                        .findFirst()
                : Optional.empty();
    }

    /** A damaged jar counts as missing, and is built again. */
    private static boolean has(Path jar, String header, String value) {
        try {
            return value.equals(BundleManifest.headers(jar).getValue(header)) && JarCompleteness.isComplete(jar);
        } catch (IOException missing) {
            return false;
        }
    }

    /** A trial or a rollout can name a file elsewhere, of which nothing is stored. */
    private boolean isDeployed(Path file) {
        return DeployFolder.isSource(file) && deploy.folder().equals(file.getParent());
    }

    private Path next(Path source) {
        return deploy.compiled().resolve(DeployFolder.className(source) + NEXT);
    }
}
