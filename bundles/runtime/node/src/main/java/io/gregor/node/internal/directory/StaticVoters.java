package io.gregor.node.internal.directory;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.gregor.internal.node.NodeConfig;
import io.gregor.node.internal.config.Settings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.raft.FileQuorumStateStore;
import org.apache.kafka.raft.QuorumConfig;

/**
 * Refuses other ids in {@code controller.quorum.voters} than those with which the metadata log was written. A majority of
 * the new voters need not have what a majority of the old ones committed. Raft writes the ids of a static quorum into
 * {@code quorum-state}, in Kafka too, but does not compare them. Immutable.
 */
final class StaticVoters {
    private StaticVoters() {}

    static void requireUnchanged(NodeConfig config, Settings settings) {
        QuorumConfig quorum = new QuorumConfig(config.values());
        Set<Integer> configured = QuorumConfig.parseVoterIds(quorum.voters());
        Path folder = config.metadataLogDir().resolve(DirectoryContent.METADATA_LOG);
        Path file = folder.resolve(FileQuorumStateStore.DEFAULT_FILE_NAME);
        Set<Integer> stored = stored(file);
        if (configured.isEmpty()
                || stored.isEmpty()
                || stored.equals(configured)
                || !DirectoryContent.hasMetadataRecords(config.metadataLogDir())) {
            return;
        }
        throw settings.refusal(
                QuorumConfig.QUORUM_VOTERS_CONFIG,
                quorum.voters(),
                "must keep the ids " + stored + " with which this node's metadata log was written, since other voters"
                        + " can elect a leader that has none of its topics; only hosts and ports may change: restore"
                        + " the ids, or follow \"Changing static voters\" in docs/operate/controllers.md");
    }

    /** None for a dynamic quorum, whose voters are in the log. The metadata bundle reports a damaged file. */
    private static Set<Integer> stored(Path file) {
        Set<Integer> ids = new TreeSet<>();
        try {
            new ObjectMapper()
                    .readTree(file.toFile())
                    .path("currentVoters")
                    .forEach(voter -> ids.add(voter.path("voterId").asInt()));
            return Collections.unmodifiableSet(ids);
        } catch (IOException missingOrDamaged) {
            return Set.of();
        }
    }
}
