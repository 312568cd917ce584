package io.gregor.share.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.internal.share.SharePartitions.SessionUpdate;
import io.gregor.internal.share.SharePartitions.ShareFetchParams;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.consumer.internals.ShareAcquireMode;
import org.apache.kafka.common.metadata.FeatureLevelRecord;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.image.MetadataDelta;
import org.apache.kafka.image.MetadataProvenance;
import org.apache.kafka.server.common.ShareVersion;
import org.apache.kafka.server.share.acknowledge.ShareAcknowledgementBatch;
import org.apache.kafka.server.share.session.ShareSessionCache;
import org.apache.kafka.server.share.session.ShareSessionKey;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class SharePartitionManagerTest {
    private static final ShareSessionKey MEMBER = new ShareSessionKey("g", "member");
    private static final ShareSessionKey OTHER = new ShareSessionKey("g", "other");
    private static final int LONG_MS = 3_600_000;
    private static final byte ACCEPT = 1;

    private final ShareSessionCache cache = new ShareSessionCache(10);
    private final ShareSessions sessions = new ShareSessions(cache);
    private ShareFixture fixture;
    private SharePartitionManager manager;
    private TestLog a;

    @BeforeEach
    void open(@TempDir Path directory) throws IOException {
        fixture = new ShareFixture(directory, sessions::isOpen);
        manager = new SharePartitionManager(fixture.context(), sessions, fixture.fetches());
        cache.registerShareGroupListener(manager);
        a = fixture.open("a");
        begin(MEMBER);
        begin(OTHER);
    }

    @AfterEach
    void close() throws Exception {
        manager.close();
        fixture.close();
    }

    @Test
    void recordsOfAMemberAreFreeWhenItsSessionIsClosed() throws IOException {
        a.append(3);
        assertThat(fetch(MEMBER).get()).isEqualTo("a:0-2x1");

        manager.closeSession(MEMBER);

        assertThat(fetch(OTHER).get()).isEqualTo("a:0-2x2");
    }

    @Test
    void waitOfAMemberEndsWithItsConnection() throws IOException {
        TestResponse waiting = fetch(MEMBER);
        assertThat(waiting.isReceived()).isFalse();

        cache.connectionDisconnectListener().onDisconnect(MEMBER.memberId());
        assertThat(waiting.get()).isEqualTo("a:");

        a.append(3);
        assertThat(fetch(OTHER).get()).isEqualTo("a:0-2x1");
    }

    @Test
    void givesNothingToAMemberThatGoesWhileItGetsRecords() throws IOException {
        a.append(3);
        fixture.whenAcquired(() -> cache.connectionDisconnectListener().onDisconnect(MEMBER.memberId()));

        assertThat(fetch(MEMBER).get()).isEqualTo("a:");

        fixture.whenAcquired(() -> {});
        assertThat(fetch(OTHER).get()).isEqualTo("a:0-2x2");
    }

    @Test
    void forgetsAGroupWithItsLastMember() throws IOException {
        a.append(3);
        fetch(MEMBER);
        cache.connectionDisconnectListener().onDisconnect(OTHER.memberId());
        assertThat(acknowledge(0, 0)).isEqualTo(Errors.NONE);

        cache.connectionDisconnectListener().onDisconnect(MEMBER.memberId());

        assertThat(acknowledge(1, 1)).isEqualTo(Errors.UNKNOWN_TOPIC_OR_PARTITION);
    }

    @Test
    void loadsAgainWhatWasLedElsewhereMeanwhile() throws IOException {
        a.append(3);
        fetch(MEMBER);
        manager.close();
        assertThat(acknowledge(0, 2)).isEqualTo(Errors.UNKNOWN_TOPIC_OR_PARTITION);

        assertThat(fetch(OTHER).get()).isEqualTo("a:0-2x1");
    }

    @Test
    void endsAllSessionsAndPartitionsWhenTheClusterServesShareGroupsNoMore() throws IOException {
        a.append(3);
        fetch(MEMBER);
        TestResponse waiting = fetch(OTHER);
        ShareVersionSubscriber subscriber = new ShareVersionSubscriber(manager);

        setShareVersion(subscriber, 2);
        assertThat(waiting.isReceived()).isFalse();
        assertThat(acknowledge(0, 0)).isEqualTo(Errors.NONE);

        setShareVersion(subscriber, 0);
        assertThat(waiting.isReceived()).isTrue();
        assertThat(cache.size()).isZero();
        assertThat(acknowledge(1, 1)).isEqualTo(Errors.UNKNOWN_TOPIC_OR_PARTITION);
    }

    private static void setShareVersion(ShareVersionSubscriber subscriber, int level) {
        MetadataDelta delta = new MetadataDelta.Builder().build();
        delta.replay(new FeatureLevelRecord().setName(ShareVersion.FEATURE_NAME).setFeatureLevel((short) level));
        subscriber.follow(delta, delta.apply(MetadataProvenance.EMPTY));
    }

    @Test
    void returnsTheAcknowledgementResultOfEachPartition() throws IOException {
        a.append(3);
        fetch(MEMBER);

        assertThat(acknowledge(1, 1)).isEqualTo(Errors.NONE);
        assertThat(acknowledge(1, 2)).isEqualTo(Errors.INVALID_RECORD_STATE);
        assertThat(acknowledge(2, 3)).isEqualTo(Errors.INVALID_REQUEST);
    }

    @Test
    void settingsOfAGroupHoldFromTheNextFetchOn() throws IOException {
        fixture.set("share.partition.max.record.locks", "100");
        a.append(100);
        a.append(1);
        assertThat(fetch(MEMBER).get()).isEqualTo("a:0-99x1");
        TestResponse waiting = fetch(OTHER);
        assertThat(waiting.isReceived()).isFalse();

        fixture.set("share.partition.max.record.locks", "101");
        fixture.visible(a);

        assertThat(waiting.get()).isEqualTo("a:100-100x1");
    }

    @ParameterizedTest
    @ValueSource(longs = {-1, 0, 20})
    void delayEndsAfterItsTime(long delayMs) {
        CompletableFuture<Void> longer = manager.delay(LONG_MS);

        assertThat(manager.delay(delayMs)).succeedsWithin(Duration.ofSeconds(30));
        assertThat(longer).isNotDone();
    }

    @ParameterizedTest
    @EnumSource(
            names = {"UNKNOWN_TOPIC_OR_PARTITION", "INVALID_REQUEST", "COORDINATOR_NOT_AVAILABLE", "FENCED_LEADER_EPOCH"
            })
    void reportsAnUnreadableStateAfterTheWaitAndThenLoadsItAgain(Errors error) throws IOException {
        a.append(3);
        fixture.stateError(error);
        TestResponse response = fetch(MEMBER);
        assertThat(response.isReceived()).isFalse();

        response.forceComplete();
        assertThat(response.get()).matches("a:[A-Z_]+");

        fixture.stateError(Errors.NONE);
        assertThat(fetch(MEMBER).get()).isEqualTo("a:0-2x1");
    }

    private void begin(ShareSessionKey member) {
        manager.session(new SessionUpdate(member, 0, List.of(a.partition()), List.of(), false, member.memberId()));
    }

    private TestResponse fetch(ShareSessionKey member) {
        TestResponse response = new TestResponse();
        ShareFetchParams wanted =
                new ShareFetchParams(member, 1, LONG_MS, 1, 1_000_000, 100, 100, ShareAcquireMode.BATCH_OPTIMIZED);
        response.waits(manager.fetch(wanted, List.of(a.partition()), response::take));
        return response;
    }

    private Errors acknowledge(long first, long last) {
        return manager.acknowledge(
                        MEMBER,
                        Map.of(a.partition(), List.of(new ShareAcknowledgementBatch(first, last, List.of(ACCEPT)))))
                .join()
                .get(a.partition())
                .error();
    }
}
