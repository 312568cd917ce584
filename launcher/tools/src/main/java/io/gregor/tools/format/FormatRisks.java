package io.gregor.tools.format;

import io.gregor.internal.node.NodeConfig;
import io.gregor.internal.node.Role;
import io.gregor.node.internal.config.InvalidSettingsException;
import io.gregor.node.internal.directory.AutoFormat;
import io.gregor.node.internal.directory.DirectoryContent;
import io.gregor.node.internal.directory.FormatAdvice;
import io.gregor.node.internal.directory.LogDirectories;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.apache.kafka.raft.QuorumConfig;

/** Finds what {@code gregor format} would put at risk, before it writes. Immutable. */
record FormatRisks(NodeConfig config) {
    private static final Predicate<String> IS_LOG = Pattern.compile(".+-\\d+").asMatchPredicate();

    /** For {@code --unattended}: no operator has decided that the data which is there, or was there, is lost. */
    void requireNone() {
        for (Path directory : directories()) {
            if (!isFormatted(directory) && hasLogs(directory)) {
                throw refusal("directory=" + directory + " has logs but no meta.properties", "restore that file");
            }
        }
        if (formatsMetadataOfController() && directories().stream().anyMatch(FormatRisks::hasLogs)) {
            throw refusal(
                    "the controller's metadata directory=" + config.metadataLogDir()
                            + " is empty while other directories have logs",
                    "mount its disk");
        }
    }

    /** A line for an operator who founds a quorum where one may exist, or formats a voter again. */
    Optional<String> warning(FormatArguments arguments, boolean isKnownCluster) {
        boolean isStandalone = arguments.isStandalone;
        if (!formatsMetadataOfController()) {
            return Optional.empty();
        }
        List<String> servers = new QuorumConfig(config.values()).bootstrapServers();
        if (isStandalone && servers.size() > 1) {
            return Optional.of("warning: --standalone founds a quorum of this node alone, and"
                    + " controller.quorum.bootstrap.servers names " + servers.size() + " controllers: give it to one"
                    + " controller of a new cluster only, and --no-initial-controllers to all others");
        }
        AutoFormat format = new AutoFormat(config);
        if (isKnownCluster && (isStandalone || (!format.isDynamic() && format.isAlone()))) {
            return Optional.of("warning: this home has had that cluster before; " + FormatAdvice.LOSS_OF_METADATA);
        }
        if (isKnownCluster && format.isDynamic() && arguments.isNoInitialControllers) {
            return Optional.of("warning: this controller is now " + FormatAdvice.OBSERVER);
        }
        return Optional.empty();
    }

    private boolean formatsMetadataOfController() {
        return config.roles().contains(Role.CONTROLLER) && !isFormatted(config.metadataLogDir());
    }

    private List<Path> directories() {
        return LogDirectories.sorted(config).stream().map(Path::of).toList();
    }

    private static boolean isFormatted(Path directory) {
        return !Files.notExists(DirectoryContent.metaFile(directory));
    }

    /** A format that was interrupted leaves a metadata log without records. */
    private static boolean hasLogs(Path directory) {
        return Files.isReadable(directory)
                && Files.isDirectory(directory)
                && DirectoryContent.entries(directory).stream()
                        .filter(IS_LOG)
                        .anyMatch(name -> DirectoryContent.hasSegments(directory.resolve(name)));
    }

    private static InvalidSettingsException refusal(String fact, String remedy) {
        return new InvalidSettingsException(fact + ", so nothing is formatted: " + remedy
                + "; gregor format without --unattended formats it all the same, and topics that the quorum does not"
                + " know then are lost");
    }
}
