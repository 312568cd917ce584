package io.gregor.plugins.internal.update;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import io.gregor.plugins.internal.jar.RefusedChangeException;
import io.gregor.shared.sandbox.UnitSandbox;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.utils.Utils;

/**
 * Copies the code of a release from where the operator has put it. The node will run that code, so only its own user
 * or root may be able to change it. Immutable.
 *
 * @param source a folder or a {@code .tar.gz}
 * @param copy an empty folder that only the node's user can enter
 */
record UpdateSource(Path source, Path copy) {
    private static final int WRITABLE_BY_OTHERS = 0022;
    private static final int STICKY = 01000;
    private static final int ROOT = 0;

    /** Fills the copy. */
    void fetch() throws RefusedChangeException, IOException {
        if (!Files.exists(source)) {
            throw new RefusedChangeException(
                    "it does not exist, or the node's user cannot see it",
                    UnitSandbox.ofThisProcess().whyHidden(source).orElse("name a path on the node's machine"));
        }
        Path real = source.toRealPath();
        for (Path above = real.getParent(); above != null; above = above.getParent()) {
            requireTrusted(above, (mode(above) & STICKY) == 0);
        }
        requireTrusted(real, true);
        if (Files.isDirectory(real)) {
            Distribution folder = Distribution.in(real);
            for (Path file : folder.code()) {
                requireTrusted(file, true);
            }
            copyCode(folder);
        } else {
            Path unpacked = Files.createDirectory(copy.resolve("unpacked"));
            unpack(real, unpacked);
            copyCode(Distribution.in(onlyFolderIn(unpacked)));
            Utils.delete(unpacked.toFile());
        }
    }

    /** In a sticky directory such as {@code /tmp}, the mode does not let others replace an entry. */
    private void requireTrusted(Path path, boolean checksMode) throws RefusedChangeException, IOException {
        int owner = owner(path);
        boolean isOpen = checksMode && !Files.isSymbolicLink(path) && (mode(path) & WRITABLE_BY_OTHERS) != 0;
        if (isOpen || (owner != ROOT && owner != owner(copy))) {
            throw new RefusedChangeException(
                    "another user can change it: path=" + path + " owner="
                            + Files.getOwner(path, NOFOLLOW_LINKS).getName() + " mode="
                            + PosixFilePermissions.toString(Files.getPosixFilePermissions(path, NOFOLLOW_LINKS)),
                    "put the release where only root or " + Files.getOwner(copy).getName() + " can write");
        }
    }

    private static int owner(Path path) throws IOException {
        return (Integer) Files.getAttribute(path, "unix:uid", NOFOLLOW_LINKS);
    }

    private static int mode(Path path) throws IOException {
        return (Integer) Files.getAttribute(path, "unix:mode", NOFOLLOW_LINKS);
    }

    private void copyCode(Distribution from) throws RefusedChangeException, IOException {
        for (Path file : from.code()) {
            Path path = from.directory().relativize(file);
            if (!Files.isDirectory(file, NOFOLLOW_LINKS) && !Files.isRegularFile(file, NOFOLLOW_LINKS)) {
                throw new RefusedChangeException(
                        "file=" + path + " is a link or a special file", "unpack the release into an empty folder");
            }
            Path target = Files.copy(file, copy.resolve(path));
            boolean isExecutable = Files.isDirectory(target) || path.startsWith("bin");
            Files.setPosixFilePermissions(
                    target, PosixFilePermissions.fromString(isExecutable ? "rwx------" : "rw-------"));
        }
    }

    /** The JDK cannot read the format. {@code -o} ignores the owners in the archive. */
    private static void unpack(Path archive, Path into) throws RefusedChangeException, IOException {
        Process tar;
        try {
            tar = new ProcessBuilder("tar", "-xzof", "-")
                    .directory(into.toFile())
                    .redirectInput(archive.toFile())
                    .redirectErrorStream(true)
                    .start();
        } catch (IOException fault) {
            throw new RefusedChangeException(
                    "tar cannot read it: " + fault.getMessage(), "unpack it, and name the folder");
        }
        try {
            String said = new String(tar.getInputStream().readAllBytes(), UTF_8).strip();
            if (tar.waitFor() != 0) {
                throw new RefusedChangeException(
                        "it cannot be unpacked: " + said.lines().findFirst().orElse("tar has failed"),
                        "name the complete .tar.gz of a release");
            }
        } catch (InterruptedException stops) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the node stops");
        } finally {
            tar.destroyForcibly();
        }
    }

    private static Path onlyFolderIn(Path unpacked) throws IOException {
        try (Stream<Path> entries = Files.list(unpacked)) {
            List<Path> all = entries.toList();
            return all.size() == 1 && Files.isDirectory(all.get(0), NOFOLLOW_LINKS) ? all.get(0) : unpacked;
        }
    }
}
