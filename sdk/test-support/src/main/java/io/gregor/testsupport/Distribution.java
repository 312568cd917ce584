package io.gregor.testsupport;

import io.gregor.testkit.Folders;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HexFormat;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;

/**
 * Unpacks the distribution that this jar contains, once per checksum. It goes below {@code target} if that exists, and
 * otherwise into the temporary directory. Immutable.
 */
final class Distribution {
    private static final String PACKED = "gregor.zip";

    private Distribution() {}

    /** Returns the directory of the distribution, and unpacks it first if necessary. */
    static Path unpacked() {
        Path target = Path.of("target").toAbsolutePath();
        Path parent = Files.isDirectory(target) ? target : Path.of(System.getProperty("java.io.tmpdir"));
        try {
            Path directory = parent.resolve("gregor-" + contentName());
            if (!Files.isDirectory(directory)) {
                unpack(directory);
            }
            return directory;
        } catch (IOException fault) {
            throw new UncheckedIOException(fault);
        }
    }

    private static String contentName() throws IOException {
        CRC32C sum = new CRC32C();
        try (CheckedInputStream in = new CheckedInputStream(packed(), sum)) {
            in.transferTo(OutputStream.nullOutputStream());
        }
        return HexFormat.of().toHexDigits((int) sum.getValue());
    }

    /** Unpacks into a sibling directory and renames that, so no other JVM sees a partial distribution. */
    private static void unpack(Path directory) throws IOException {
        Path beside = Files.createTempDirectory(directory.getParent(), directory.getFileName() + "-");
        Folders.unzip(packed(), beside);
        try {
            Files.move(beside, directory, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException fault) {
            Folders.delete(beside);
            if (!Files.isDirectory(directory)) { // else another JVM was first
                throw fault;
            }
        }
    }

    private static InputStream packed() throws IOException {
        InputStream in = Distribution.class.getResourceAsStream(PACKED);
        if (in == null) {
            throw new IOException("the distribution is not packed into test-support: resource=" + PACKED);
        }
        return in;
    }
}
