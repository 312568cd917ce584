package io.gregor.cluster.internal.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.cluster.internal.recorded.KeptRevisions;
import io.gregor.internal.rollout.ClusterPlugins;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.common.config.types.Password;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RecordIsSealedTest extends RecordedCluster {
    private static final String FIRST = "cluster.plugins.0";

    @ParameterizedTest
    @ValueSource(strings = {"delete", "replay", "edit", "junk"})
    void whoeverLacksTheSecretChangesNothingThatRuns(String attempt) {
        rollOut("1");
        String older = cluster.metadata.pieces.get(FIRST);
        rollOut("2");
        String right = cluster.metadata.pieces.get(FIRST);

        cluster.metadata.pieces.compute(FIRST, (key, text) -> switch (attempt) {
            case "delete" -> null;
            case "replay" -> older;
            case "edit" -> right.replace("\"digest\":\"2\"", "\"digest\":\"removal\"");
            default -> ":";
        });
        cluster.metadata.storing = Errors.REQUEST_TIMED_OUT;
        cluster.metadata.publish(Set.of());
        join(4);
        assertThat(cluster.metadata.pieces.get(FIRST)).isNotEqualTo(right);
        assertThat(had(4)).containsExactly("2");
        assertThat(had(1)).containsExactly("1", "2");

        cluster.metadata.storing = Errors.NONE;
        assertQuiet();
        assertThat(cluster.metadata.pieces).containsExactly(Map.entry(FIRST, right));
    }

    @Test
    void aBrokerWithAnotherSecretHoldsNoClientAndLeavesTheRecordAlone() {
        rollOut("1");
        Map<String, String> stored = Map.copyOf(cluster.metadata.pieces);
        cluster.node(3).secret = new Password("somebody's mistake");

        join(3);

        assertThat(holdsClients(3)).isFalse();
        assertThat(serving(3)).containsEntry("masking", "1");
        assertThat(conditions(3)).singleElement().asString().contains("WARNING", "cannot be verified");
        assertThat(cluster.metadata.pieces).isEqualTo(stored);
        assertQuiet();
    }

    @Test
    void aNewBrokerWithAnotherSecretAlertsAndJunkInAClusterWithoutRolloutsIsReplaced() {
        cluster.metadata.pieces.put(FIRST, "junk");
        cluster.metadata.publish(Set.of());
        cluster.pass(10_000);
        assertThat(conditions(1)).isEmpty();

        rollOut("1");
        unstarted(4).secret = new Password("somebody's mistake");
        join(4);

        assertThat(holdsClients(4)).isFalse();
        assertThat(cluster.node(4).status.isLacking()).isTrue();
        assertQuiet();
    }

    @Test
    void theSecretIsChangedNodeByNode() {
        rollOut("1");
        List<Integer> all = List.of(3, 2, 1, SimulatedCluster.CONTROLLER);
        for (Password previous : Arrays.asList(SimulatedCluster.SECRET, null)) {
            for (int id : all) {
                cluster.node(id).secret = new Password("the second secret");
                cluster.node(id).previousSecret = previous;
                join(id);
                assertThat(rollOut(id + "-" + (previous == null))).startsWith("rolled out");
                assertThat(all).flatExtracting(this::conditions).isEmpty();
            }
        }
        unstarted(4).secret = new Password("the second secret");
        List.of(1, 2).forEach(id -> cluster.away(id, true));
        join(4);

        assertThat(serving(4)).isEqualTo(serving(1));
    }

    @Test
    void aLargeRecordWithAnyNamesIsStoredInPiecesThatKafkaTakes() {
        rollOut(IntStream.range(0, 500).boxed().collect(Collectors.toMap(i -> " größe 🐞, \\:" + i, i -> "1")));
        assertThat(cluster.metadata.pieces.values())
                .hasSizeGreaterThan(1)
                .allMatch(piece -> piece.length() <= Short.MAX_VALUE && piece.matches("[!-~]+"));

        List.of(1, 2, 3).forEach(id -> cluster.away(id, true));
        join(4);

        assertThat(cluster.node(4).status.entries())
                .extracting(ClusterPlugins.Entry::subject)
                .containsExactlyElementsOf(serving(1).keySet());
    }

    @Test
    void aRecordInTheHomeThatIsDamagedOrOfAnotherClusterIsIgnored() throws IOException {
        rollOut("1");
        Path file = homes.resolve("1/plugin-record.json");

        assertThat(new KeptRevisions(file, "cluster").record().revisions()).hasSize(1);
        assertThat(new KeptRevisions(file, "other").record().revisions()).isEmpty();
        assertThat(new KeptRevisions(Files.writeString(file, "{"), "cluster")
                        .record()
                        .revisions())
                .isEmpty();
    }
}
