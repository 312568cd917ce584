package io.gregor.handlers.groups;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.internal.replication.Replicas;
import io.gregor.testing.Fake;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestTopics;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseGroup;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponsePartitions;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseTopics;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ListOffsetsRequest;
import org.apache.kafka.common.requests.OffsetFetchRequest;
import org.apache.kafka.common.requests.OffsetFetchResponse;
import org.apache.kafka.coordinator.group.GroupCoordinator;
import org.apache.kafka.server.storage.log.FetchIsolation;
import org.junit.jupiter.api.Test;

class OffsetFetchHandlerTest {
    private static final Uuid KNOWN = Uuid.randomUuid();
    private static final Uuid SECRET = Uuid.randomUuid();
    private static final Uuid GONE = Uuid.randomUuid();

    private final HandlerFixture fixture =
            new HandlerFixture().topic("known", KNOWN).topic("secret", SECRET).deny("secret");
    private final OffsetFetchHandler handler =
            new OffsetFetchHandler(coordinator(), replicas(), fixture.metadata(), fixture.authorization());
    private Errors highWatermarkError = Errors.NONE;
    private boolean requireStable;

    @Test
    void asksForAllowedTopicsOnly() {
        handle(8, group("g", topic("known"), topic("secret")));

        assertThat(errors(group("g")))
                .isEqualTo(Map.of("known", Errors.NONE, "secret", Errors.TOPIC_AUTHORIZATION_FAILED));
    }

    @Test
    void findsTheNameOfATopicIdAndRefusesAnUnknownId() {
        handle(10, group("g", topic(KNOWN), topic(SECRET), topic(GONE)));

        assertThat(errors(group("g")))
                .isEqualTo(Map.of(
                        KNOWN.toString(), Errors.NONE,
                        SECRET.toString(), Errors.TOPIC_AUTHORIZATION_FAILED,
                        GONE.toString(), Errors.UNKNOWN_TOPIC_ID));
    }

    @Test
    void showsOfAllTopicsThoseThatTheClientMayDescribe() {
        handle(8, group("g").setTopics(null));

        assertThat(errors(group("g"))).isEqualTo(Map.of("known", Errors.NONE, "gone", Errors.NONE));
    }

    @Test
    void leavesOutOfAllTopicsThoseWithoutAnIdWhenIdsAreAskedFor() {
        handle(10, group("g").setTopics(null));

        assertThat(errors(group("g"))).isEqualTo(Map.of(KNOWN.toString(), Errors.NONE));
    }

    @Test
    void returnsAResultPerGroup() {
        fixture.deny("hidden");

        handle(8, group("g", topic("known")), group("hidden", topic("known")), group("broken", topic("known")));

        assertThat(response(group("g")).errorCode()).isEqualTo(Errors.NONE.code());
        assertThat(response(group("hidden")).errorCode()).isEqualTo(Errors.GROUP_AUTHORIZATION_FAILED.code());
        assertThat(response(group("broken")).errorCode()).isEqualTo(Errors.NOT_COORDINATOR.code());
    }

    @Test
    void returnsNoOldOffsetWhileANewLeadersHighWatermarkLags() {
        highWatermarkError = Errors.OFFSET_NOT_AVAILABLE;

        handle(8, group("named", topic("known")), group("all").setTopics(null));

        assertThat(response(group("named")).errorCode()).isEqualTo(Errors.COORDINATOR_LOAD_IN_PROGRESS.code());
        assertThat(response(group("all")).errorCode()).isEqualTo(Errors.COORDINATOR_LOAD_IN_PROGRESS.code());
    }

    @Test
    void returnsNoOldOffsetAfterTheLeadershipHasMoved() {
        highWatermarkError = Errors.NOT_LEADER_OR_FOLLOWER;

        handle(8, group("g", topic("known")));

        assertThat(response(group("g")).errorCode()).isEqualTo(Errors.NOT_COORDINATOR.code());
    }

    @Test
    void leavesTheWaitForStableOffsetsToTheCoordinator() {
        highWatermarkError = Errors.OFFSET_NOT_AVAILABLE;
        requireStable = true;

        handle(8, group("g", topic("known")));

        assertThat(errors(group("g"))).isEqualTo(Map.of("known", Errors.NONE));
    }

    private void handle(int version, OffsetFetchRequestGroup... groups) {
        OffsetFetchRequestData data =
                new OffsetFetchRequestData().setGroups(List.of(groups)).setRequireStable(requireStable);
        handler.handle(fixture.request(
                OffsetFetchRequest.Builder.forTopicIdsOrNames(data, false).build((short) version)));
    }

    private static OffsetFetchRequestGroup group(String id, OffsetFetchRequestTopics... topics) {
        return new OffsetFetchRequestGroup().setGroupId(id).setTopics(List.of(topics));
    }

    private static OffsetFetchRequestTopics topic(String name) {
        return new OffsetFetchRequestTopics().setName(name).setPartitionIndexes(List.of(0));
    }

    private static OffsetFetchRequestTopics topic(Uuid id) {
        return topic("").setTopicId(id);
    }

    private OffsetFetchResponseGroup response(OffsetFetchRequestGroup group) {
        return fixture.lastRequest().answer(OffsetFetchResponse.class).group(group.groupId());
    }

    private Map<String, Errors> errors(OffsetFetchRequestGroup group) {
        Map<String, Errors> errors = new TreeMap<>();
        for (OffsetFetchResponseTopics topic : response(group).topics()) {
            Errors error = Errors.forCode(topic.partitions().get(0).errorCode());
            errors.put(
                    topic.topicId().equals(Uuid.ZERO_UUID)
                            ? topic.name()
                            : topic.topicId().toString(),
                    error);
        }
        return errors;
    }

    private Replicas replicas() {
        return Fake.of(Replicas.class, (proxy, method, arguments) -> {
            assertThat(arguments)
                    .containsExactly(
                            new TopicPartition("__consumer_offsets", 7),
                            ListOffsetsRequest.LATEST_TIMESTAMP,
                            FetchIsolation.HIGH_WATERMARK,
                            -1,
                            true);
            highWatermarkError.maybeThrow();
            return new Replicas.FoundOffset(10, -1, 1);
        });
    }

    private GroupCoordinator coordinator() {
        return Fake.of(GroupCoordinator.class, (proxy, method, arguments) -> {
            if (method.getName().equals("partitionFor")) {
                return 7;
            }
            OffsetFetchRequestGroup requested = (OffsetFetchRequestGroup) arguments[1];
            if (requested.groupId().equals("broken")) {
                return CompletableFuture.failedFuture(Errors.NOT_COORDINATOR.exception());
            }
            List<OffsetFetchResponseTopics> found = requested.topics() == null
                    ? List.of(found("known", Uuid.ZERO_UUID), found("secret", SECRET), found("gone", Uuid.ZERO_UUID))
                    : requested.topics().stream()
                            .map(topic -> found(topic.name(), topic.topicId()))
                            .toList();
            return CompletableFuture.completedFuture(new OffsetFetchResponseGroup()
                    .setGroupId(requested.groupId())
                    .setTopics(found));
        });
    }

    private static OffsetFetchResponseTopics found(String name, Uuid id) {
        return new OffsetFetchResponseTopics()
                .setName(name)
                .setTopicId(id)
                .setPartitions(List.of(new OffsetFetchResponsePartitions().setCommittedOffset(5)));
    }
}
