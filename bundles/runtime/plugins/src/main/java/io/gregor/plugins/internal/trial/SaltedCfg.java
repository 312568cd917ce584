package io.gregor.plugins.internal.trial;

import io.gregor.plugins.internal.jar.PluginFolder;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.HexFormat;

/**
 * A {@code .cfg} file with a random first line. Rollouts send and keep it in this form, so its digest lets nobody test guesses
 * of the values. The salt is as secret as they are. Immutable.
 */
final class SaltedCfg {
    private static final int SALT_BYTES = 32;
    private static final SecureRandom RANDOM = new SecureRandom();

    private final String salt;
    private final byte[] content;

    SaltedCfg(String salt, byte[] content) {
        this.salt = salt;
        this.content = content;
    }

    static String newSalt() {
        byte[] salt = new byte[SALT_BYTES];
        RANDOM.nextBytes(salt);
        return HexFormat.of().formatHex(salt);
    }

    /** Reads a file that {@link #bytes} has filled. */
    static SaltedCfg read(Path salted) throws IOException {
        byte[] bytes = Files.readAllBytes(salted);
        if (bytes.length <= 2 * SALT_BYTES) {
            throw new IOException("file=" + salted + " is cut short");
        }
        return new SaltedCfg(
                new String(bytes, 0, 2 * SALT_BYTES, StandardCharsets.US_ASCII),
                Arrays.copyOfRange(bytes, 2 * SALT_BYTES + 1, bytes.length));
    }

    String salt() {
        return salt;
    }

    byte[] bytes() {
        byte[] line = (salt + "\n").getBytes(StandardCharsets.US_ASCII);
        return ByteBuffer.allocate(line.length + content.length)
                .put(line)
                .put(content)
                .array();
    }

    /** Writes the file as its author has written it, for the node's user only. */
    Path writePlain(Path file) throws IOException {
        PluginFolder.write(file, content);
        return file;
    }

    /** Whether this file exists, and has the same content without a salt. */
    boolean isIn(Path plain) throws IOException {
        return Files.isRegularFile(plain)
                && Files.size(plain) == content.length
                && Arrays.equals(Files.readAllBytes(plain), content);
    }
}
