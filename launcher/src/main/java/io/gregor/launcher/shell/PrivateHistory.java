package io.gregor.launcher.shell;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jline.reader.impl.history.DefaultHistory;

/** The lines typed so far, without those that may have a secret. Owned by the main thread. */
final class PrivateHistory extends DefaultHistory {
    /** The words by which the node tells a secret key, here anywhere in the line. */
    private static final Pattern SOUNDS_SECRET =
            Pattern.compile("(?i)password|passphrase|secret|token|jaas|credential|keystore\\.key|private.?key");

    @Override
    public void add(Instant time, String line) {
        if (!SOUNDS_SECRET.matcher(line).find()) {
            super.add(time, line);
        }
    }

    /** Returns the user's file with mode 0600, or empty if it cannot be made. It is not in a node's home, which may be another user's. */
    static Optional<Path> file(Map<String, String> environment) {
        String state = environment.getOrDefault("XDG_STATE_HOME", "");
        Path folder = state.isEmpty()
                ? Path.of(
                        environment.getOrDefault("HOME", System.getProperty("user.home")), ".local", "state", "gregor")
                : Path.of(state, "gregor");
        Path file = folder.resolve("history");
        Set<PosixFilePermission> ownerOnly = PosixFilePermissions.fromString("rw-------");
        try {
            Files.createDirectories(
                    folder, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
            if (!Files.exists(file)) {
                Files.createFile(file, PosixFilePermissions.asFileAttribute(ownerOnly));
            }
            return Optional.of(Files.setPosixFilePermissions(file, ownerOnly));
        } catch (IOException readOnly) {
            return Optional.empty();
        }
    }
}
