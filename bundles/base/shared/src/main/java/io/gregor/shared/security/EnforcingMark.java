package io.gregor.shared.security;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gregor.internal.dispatch.AuthorizerKeys;
import io.gregor.internal.node.NodeConfig;
import io.gregor.shared.disk.SmallFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Remembers that the node's file has named an authorizer. Otherwise an old copy of that file and a restart would open the
 * node, and nobody would have confirmed that. The mark is in the home and in the metadata directory, because either may be
 * new at a start, as in a container. Immutable.
 */
public final class EnforcingMark {

    private static final Logger LOGGER = LoggerFactory.getLogger(EnforcingMark.class);
    private static final String FILE = "enforcing";

    private EnforcingMark() {}

    /** Writes the mark if these settings name an authorizer, and otherwise deletes the mark. */
    public static void mark(NodeConfig inEffect) {
        files(inEffect).forEach(file -> mark(inEffect, file));
    }

    private static Stream<Path> files(NodeConfig config) {
        return Stream.of(config.home(), config.metadataLogDir()).distinct().map(directory -> directory.resolve(FILE));
    }

    private static void mark(NodeConfig inEffect, Path file) {
        try {
            if (!AuthorizerKeys.of(inEffect).namesAuthorizer()) {
                Files.deleteIfExists(file);
            } else if (!Files.exists(file)) {
                SmallFiles.replacePrivate(
                        file,
                        "While this file exists, the node does not start without an authorizer.\n".getBytes(UTF_8));
            }
        } catch (IOException fault) {
            LOGGER.warn("the node cannot note whether it has an authorizer: file={} reason={}", file, fault.toString());
        }
    }

    /** Why a node must not start, and what its operator can do. Immutable. */
    public record Obstacle(String fact, String wayOut) {}

    /** Says why the node must not start with these settings. */
    public static Optional<Obstacle> obstacle(NodeConfig atStart) {
        String marks =
                files(atStart).filter(Files::exists).map(Path::toString).collect(Collectors.joining(" and file="));
        return AuthorizerKeys.of(atStart).namesAuthorizer() || marks.isEmpty()
                ? Optional.empty()
                : Optional.of(new Obstacle(
                        "authorizer.class.name is missing, although this node has enforced ACLs, so it would allow"
                                + " everything to everyone",
                        "set the key again, or delete file=" + marks + " to open the node"));
    }
}
