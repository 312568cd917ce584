package io.gregor.prometheus.internal;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.prometheus.internal.GroupLag.PartitionLag;
import io.gregor.prometheus.internal.GroupLag.TopicLag;
import io.gregor.testing.Fake;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.DescribeGroupsResponseData.DescribedGroup;
import org.apache.kafka.common.message.DescribeGroupsResponseData.DescribedGroupMember;
import org.apache.kafka.common.message.ListGroupsResponseData;
import org.apache.kafka.common.message.ListGroupsResponseData.ListedGroup;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseGroup;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponsePartitions;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseTopics;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.coordinator.group.GroupCoordinator;
import org.apache.kafka.server.util.PartitionMetadataClient;
import org.apache.kafka.server.util.PartitionMetadataClient.OffsetResponse;
import org.junit.jupiter.api.Test;

class LagReaderTest {
    private static final Duration LIMIT = Duration.ofMillis(20);

    private final PartitionMetadataClient leaders = Fake.of(
            PartitionMetadataClient.class,
            Map.of(
                    "listLatestOffsets",
                    Map.of(
                            partition(1), completedFuture(new OffsetResponse(17, Errors.NONE)),
                            partition(2), completedFuture(new OffsetResponse(4, Errors.NONE)),
                            partition(3), completedFuture(new OffsetResponse(-1, Errors.LEADER_NOT_AVAILABLE)),
                            partition(4), new CompletableFuture<>())));

    @Test
    void lagIsKnownWhereTheLeaderAnswersAndNeverNegative() {
        List<OffsetFetchResponsePartitions> committed = IntStream.range(0, 5)
                .mapToObj(index -> new OffsetFetchResponsePartitions()
                        .setPartitionIndex(index)
                        .setCommittedOffset(10))
                .toList();
        OffsetFetchResponseGroup offsets = new OffsetFetchResponseGroup()
                .setGroupId("g")
                .setTopics(List.of(new OffsetFetchResponseTopics().setName("t").setPartitions(committed)));

        List<GroupLag> lag = read(completedFuture(offsets));

        List<PartitionLag> expected = List.of(
                new PartitionLag(0, 10, 3L),
                new PartitionLag(1, 10, 7L),
                new PartitionLag(2, 10, 0L),
                new PartitionLag(3, 10, null),
                new PartitionLag(4, 10, null));
        assertThat(lag).containsExactly(new GroupLag("g", 1, List.of(new TopicLag("t", expected))));
    }

    @Test
    void groupThatMovesToAnotherCoordinatorIsLeftOut() {
        OffsetFetchResponseGroup moved =
                new OffsetFetchResponseGroup().setGroupId("g").setErrorCode(Errors.NOT_COORDINATOR.code());

        assertThat(read(completedFuture(moved))).isEmpty();
    }

    @Test
    void coordinatorThatHangsDoesNotHoldTheScrape() {
        assertThat(read(new CompletableFuture<>())).isEmpty();
    }

    private List<GroupLag> read(CompletableFuture<OffsetFetchResponseGroup> offsets) {
        ListedGroup listed = new ListedGroup().setGroupId("g").setGroupType("classic");
        DescribedGroup described = new DescribedGroup().setGroupId("g").setMembers(List.of(new DescribedGroupMember()));
        GroupCoordinator coordinator = Fake.of(
                GroupCoordinator.class,
                Map.of(
                        "listGroups", completedFuture(new ListGroupsResponseData().setGroups(List.of(listed))),
                        "fetchOffsets", offsets,
                        "describeGroups", completedFuture(List.of(described)),
                        "consumerGroupDescribe", completedFuture(List.of()),
                        "streamsGroupDescribe", completedFuture(List.of())));
        return new LagReader(coordinator, leaders, Map.of(partition(0), 13L)::get, LIMIT)
                .read(Long.MAX_VALUE)
                .groups();
    }

    private static TopicPartition partition(int index) {
        return new TopicPartition("t", index);
    }
}
