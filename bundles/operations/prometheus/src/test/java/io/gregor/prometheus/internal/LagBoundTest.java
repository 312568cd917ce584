package io.gregor.prometheus.internal;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.testing.Fake;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.common.message.ListGroupsResponseData;
import org.apache.kafka.common.message.ListGroupsResponseData.ListedGroup;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseGroup;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponsePartitions;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseTopics;
import org.apache.kafka.coordinator.group.GroupCoordinator;
import org.apache.kafka.server.util.PartitionMetadataClient;
import org.junit.jupiter.api.Test;

/** The series of consumer lag stay within their share of the heap. */
class LagBoundTest {
    private static final long MAX_BYTES = 1_000_000;

    private final List<ListedGroup> listed = new ArrayList<>();
    private final Map<String, Integer> offsets = new HashMap<>();
    private int asked;

    @Test
    void ofManyGroupsOnlyThoseThatFitAreReadAndTheRestIsCounted() {
        IntStream.range(0, 2000).forEach(i -> group("g" + i, "Empty", 100));

        Lag lag = read();

        assertThat(lag.groups())
                .hasSize(7)
                .allMatch(group -> group.topics().get(0).partitions().size() == 100);
        assertThat(lag.leftOut()).isEqualTo(1993);
        assertThat(asked).isLessThan(200);
    }

    @Test
    void aGroupWithMembersComesBeforeAbandonedOnes() {
        IntStream.range(0, 2000).forEach(i -> group("g" + i, "Empty", 100));
        group("zebra", "Stable", 100);

        assertThat(read().groups()).extracting(GroupLag::group).contains("zebra");
    }

    @Test
    void oneGroupThatIsTooLargeHidesNoOther() {
        group("a", "Stable", 10_000);
        IntStream.range(0, 200).forEach(i -> group("g" + i, "Stable", 1));

        assertThat(read().groups()).hasSize(200).extracting(GroupLag::group).doesNotContain("a");
    }

    @Test
    void aLongIdCountsInEachOfItsSeries() {
        group("g".repeat(30_000), "Stable", 10);
        group("short", "Stable", 10);

        assertThat(read().groups()).extracting(GroupLag::group).containsExactly("short");
    }

    @Test
    void thePageSaysHowManyGroupsAreLeftOutWhileThereAreAny() throws IOException {
        try (Registries node = new Registries()) {
            node.leftOut = 3;
            assertThat(node.samples()).containsExactly("gregor_lag_groups_left_out 3");
            node.leftOut = 0;
            assertThat(node.samples()).isEmpty();
        }
    }

    private void group(String id, String state, int partitions) {
        listed.add(new ListedGroup().setGroupId(id).setGroupType("classic").setGroupState(state));
        offsets.put(id, partitions);
    }

    private Lag read() {
        GroupCoordinator coordinator = Fake.of(
                GroupCoordinator.class,
                (self, method, arguments) -> completedFuture(
                        switch (method.getName()) {
                            case "listGroups" -> new ListGroupsResponseData().setGroups(listed);
                            case "fetchOffsets" -> committed(((OffsetFetchRequestGroup) arguments[1]).groupId());
                            default -> List.of();
                        }));
        return new LagReader(
                        coordinator, Fake.of(PartitionMetadataClient.class, Map.of()), any -> 9L, Duration.ofMinutes(1))
                .read(MAX_BYTES);
    }

    private OffsetFetchResponseGroup committed(String id) {
        asked++;
        List<OffsetFetchResponsePartitions> partitions = IntStream.range(0, offsets.get(id))
                .mapToObj(index -> new OffsetFetchResponsePartitions().setPartitionIndex(index))
                .toList();
        return new OffsetFetchResponseGroup()
                .setGroupId(id)
                .setTopics(List.of(new OffsetFetchResponseTopics().setName("t").setPartitions(partitions)));
    }
}
