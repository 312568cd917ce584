package io.gregor.broker.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.image.MetadataImage;
import org.junit.jupiter.api.Test;

class MetadataBarrierTest {
    private static final MetadataImage FIRST = Images.with(MetadataImage.EMPTY, "a", Uuid.randomUuid(), 1);
    private static final MetadataImage SECOND = Images.with(FIRST, "b", Uuid.randomUuid(), 1);

    private final ServedMetadataImage served = Images.served(new ManualScheduler());
    private final CompletableFuture<Long> highWatermark = new CompletableFuture<>();
    private final MetadataBarrier barrier = new MetadataBarrier(served, () -> highWatermark);

    @Test
    void delaysChangesUntilTheLastCommittedRecordIsServed() {
        List<CompletableFuture<Void>> waits = Stream.of(
                        ApiKeys.CREATE_TOPICS,
                        ApiKeys.ALTER_CONFIGS,
                        ApiKeys.INCREMENTAL_ALTER_CONFIGS,
                        ApiKeys.CREATE_ACLS,
                        ApiKeys.DELETE_ACLS,
                        ApiKeys.ALTER_CLIENT_QUOTAS,
                        ApiKeys.ALTER_USER_SCRAM_CREDENTIALS,
                        ApiKeys.ELECT_LEADERS,
                        ApiKeys.ALTER_PARTITION_REASSIGNMENTS,
                        ApiKeys.UPDATE_FEATURES,
                        ApiKeys.UNREGISTER_BROKER,
                        ApiKeys.CREATE_DELEGATION_TOKEN,
                        ApiKeys.EXPIRE_DELEGATION_TOKEN)
                .map(key -> after(key.messageType.newRequest()))
                .toList();
        highWatermark.complete(SECOND.offset() + 1);

        Images.show(served, FIRST);
        assertThat(waits).noneMatch(CompletableFuture::isDone);

        Images.show(served, SECOND);
        assertThat(waits).allMatch(CompletableFuture::isDone);
    }

    @Test
    void doesNotDelayReads() {
        assertThat(after(ApiKeys.DESCRIBE_QUORUM.messageType.newRequest())).isCompleted();
        assertThat(after(ApiKeys.LIST_PARTITION_REASSIGNMENTS.messageType.newRequest()))
                .isCompleted();
    }

    @Test
    void endsAtTheRequestsTimeoutIfTheLeaderDoesNotRespond() {
        assertThat(after(new DeleteTopicsRequestData().setTimeoutMs(1))).succeedsWithin(Duration.ofSeconds(10));
    }

    @Test
    void endsWhenTheBrokerStops() {
        highWatermark.complete(5L);
        CompletableFuture<Void> wait = barrier.caughtUp();

        served.close();

        assertThat(wait).isCompletedWithValue(null);
    }

    private CompletableFuture<Void> after(ApiMessage request) {
        ApiKeys key = ApiKeys.forId(request.apiKey());
        short version = key.latestVersion();
        return barrier.after(
                AbstractRequest.parseRequest(key, version, MessageUtil.toByteBufferAccessor(request, version)).request,
                AbstractResponse.parseResponse(
                        key, MessageUtil.toByteBufferAccessor(key.messageType.newResponse(), version), version));
    }
}
