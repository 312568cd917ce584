package io.gregor.prometheus.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.internal.status.Condition;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor;
import org.apache.kafka.clients.consumer.internals.ConsumerProtocol;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.DescribeGroupsResponseData;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StuckGroupsTest {
    private static final long LATER_MS = StuckGroups.LIMIT_MS;

    private final StuckGroups waiting = StuckGroups.NONE.next(reading("g", 10, 5L), Map.of(), 0);

    @Test
    void offsetThatStandsStillBeforeRecordsIsStuckAfterTheLimit() {
        StuckGroups later = waiting.next(reading("g", 10, 9L), Map.of(), 30_000);

        assertThat(later.conditions(LATER_MS - 1)).isEmpty();
        assertThat(later.conditions(LATER_MS)).singleElement().satisfies(stuck -> {
            assertThat(stuck.topics()).containsExactly("t");
            assertThat(stuck.command()).isEqualTo("client:explain --by group g");
        });
    }

    @Test
    void groupThatMovesOrLeavesIsNotStuck() {
        assertThat(waiting.next(reading("g", 11, 900L), Map.of(), LATER_MS).conditions(LATER_MS))
                .isEmpty();
        assertThat(waiting.next(Lag.NONE, Map.of(), LATER_MS).conditions(LATER_MS))
                .isEmpty();
    }

    @Test
    void timeAtTheMarkerOfATransactionDoesNotCount() {
        StuckGroups idle = StuckGroups.NONE.next(reading("g", 10, 1L), Map.of(), 0);

        assertThat(idle.next(reading("g", 10, 5L), Map.of(), LATER_MS).conditions(LATER_MS))
                .isEmpty();
    }

    @Test
    void silentLeaderNeitherBeginsNorEndsTheTime() {
        assertThat(waiting.next(reading("g", 10, null), Map.of(), 1).conditions(LATER_MS))
                .hasSize(1);
        assertThat(StuckGroups.NONE.next(reading("g", 10, null), Map.of(), 0).conditions(LATER_MS))
                .isEmpty();
    }

    @Test
    void offsetThatNoRecordFollowsIsNotStuckAndItsTimeBeginsAgain() {
        StuckGroups done = waiting.withRecords(all -> all, LATER_MS);

        assertThat(done.next(reading("g", 10, 6L), Map.of(), LATER_MS).conditions(LATER_MS))
                .isEmpty();
        assertThat(waiting.withRecords(all -> Set.of(), LATER_MS).conditions(LATER_MS))
                .hasSize(1);
    }

    @Test
    void leadersAreNotAskedAboutAnOffsetThatHasJustMoved() {
        assertThat(waiting.withRecords(all -> all, 0).conditions(LATER_MS)).hasSize(1);
    }

    /** Each letter is a reading: j for an empty group after a join, m for one with a member, and - for neither. */
    @ParameterizedTest
    @CsvSource({
        "jjjjj, true",
        "jjjj, false",
        "j---------j---------j---------, true",
        "jm-jm-jm-, true",
        "j---------j, false",
        "jjjjj-------------, false",
        "j-------------j-------------j, false",
        "m-m-m-m-m-, false"
    })
    void groupThatKeepsReturningToOneOffsetIsStuck(String readings, boolean isStuck) {
        assertThat(after(readings, "t", 0).map(Condition::command))
                .isEqualTo(isStuck ? List.of("group:offsets g") : List.of());
    }

    @Test
    void jobThatMakesProgressOrReadsAnotherTopicIsNotStuck() {
        assertThat(after("jjjjjjjj", "t", 1)).isEmpty();
        assertThat(after("jjjjjjjj", "other", 0)).isEmpty();
    }

    @Test
    void floodOfGroupsLeavesRoomForTheJoinsOfASuspect() {
        RecentJoins joins = new RecentJoins();
        IntStream.range(0, 100_000).forEach(i -> joins.add("flood-" + i, List.of("t"), false));
        joins.add("g", List.of("t"), true);

        assertThat(joins.take()).containsKey("g").hasSizeLessThan(10_000);
    }

    private static Stream<Condition> after(String readings, String joinedTopic, int step) {
        StuckGroups groups = StuckGroups.NONE;
        long nowMs = 0;
        for (int i = 0; i < readings.length(); i++) {
            nowMs += 30_000;
            var topic = new GroupLag.TopicLag("t", List.of(new GroupLag.PartitionLag(0, 10L + (long) i * step, 5L)));
            Lag reading = new Lag(List.of(new GroupLag("g", readings.charAt(i) == 'm' ? 1 : null, List.of(topic))), 0);
            groups = groups.next(
                    reading, readings.charAt(i) == 'j' ? Map.of("g", Set.of(joinedTopic)) : Map.of(), nowMs);
        }
        return groups.conditions(nowMs).stream();
    }

    @Test
    void nameOfAGroupStaysOneWordOfTheAdvice() {
        assertThat(StuckGroups.NONE.next(reading("-a'; b", 10, 5L), Map.of(), 0).conditions(LATER_MS))
                .map(Condition::command)
                .containsExactly("client:explain --by group -- '-a'\\''; b'");
    }

    @Test
    void onlyAssignedTopicsCountUnlessTheGroupRebalances() {
        GroupMembers stable = classic(Utils.toArray(ConsumerProtocol.serializeAssignment(
                new ConsumerPartitionAssignor.Assignment(List.of(new TopicPartition("t", 0))))));

        assertThat(List.of("t", "old")).filteredOn(stable::mayRead).containsExactly("t");
        assertThat(classic(new byte[0]).mayRead("t")).isTrue();
    }

    private static GroupMembers classic(byte[] assignment) {
        return GroupMembers.of(new DescribeGroupsResponseData.DescribedGroup()
                .setProtocolType("consumer")
                .setMembers(List.of(
                        new DescribeGroupsResponseData.DescribedGroupMember().setMemberAssignment(assignment))));
    }

    private static Lag reading(String group, long offset, Long lag) {
        var topic = new GroupLag.TopicLag("t", List.of(new GroupLag.PartitionLag(0, offset, lag)));
        return new Lag(List.of(new GroupLag(group, 1, List.of(topic))), 0);
    }
}
