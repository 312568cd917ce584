package io.gregor.share.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.internal.resident.share.ShareState;
import io.gregor.internal.share.SharePartitions.SessionUpdate;
import io.gregor.internal.share.SharePartitions.ShareFetchParams;
import io.gregor.testing.Fake;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.consumer.internals.ShareAcquireMode;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.server.common.ShareVersion;
import org.apache.kafka.server.share.acknowledge.ShareAcknowledgementBatch;
import org.apache.kafka.server.share.dlq.ShareGroupDLQManager;
import org.apache.kafka.server.share.dlq.ShareGroupDLQRecordParameter;
import org.apache.kafka.server.share.session.ShareSessionCache;
import org.apache.kafka.server.share.session.ShareSessionKey;
import org.apache.kafka.server.util.timer.Timer;
import org.apache.kafka.server.util.timer.TimerTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ShareHandoverTest {
    private static final ShareSessionKey MEMBER = new ShareSessionKey("g", "member");
    private static final ShareSessionKey OTHER = new ShareSessionKey("g", "other");
    private static final byte ACCEPT = 1;
    private static final byte RELEASE = 2;
    private static final byte REJECT = 3;

    private final ShareSessionCache cache = new ShareSessionCache(10);
    private final ShareSessions sessions = new ShareSessions(cache);
    private final List<TimerTask> locks = new ArrayList<>();
    private final List<ShareGroupDLQRecordParameter> deadLetters = new ArrayList<>();
    private long nowMs;
    private ShareFixture fixture;
    private SharePartitionManager manager;
    private TestLog a;

    @BeforeEach
    void memberHasThreeRecords(@TempDir Path directory) throws IOException {
        fixture = new ShareFixture(directory, sessions::isOpen);
        a = fixture.open("a");
        start(List.of());
        for (ShareSessionKey member : List.of(MEMBER, OTHER)) {
            manager.session(new SessionUpdate(member, 0, List.of(a.partition()), List.of(), false, member.memberId()));
        }
        a.append(3);
        assertThat(fetch(MEMBER)).isEqualTo("a:0-2x1");
    }

    @AfterEach
    void close() throws Exception {
        manager.close();
        fixture.close();
    }

    @Test
    void acquiredRecordsStayWithTheirMemberThereAndBack() {
        start(stop());
        assertThat(acknowledge(1, 1, ACCEPT)).isCompletedWithValue(Errors.NONE);
        start(stop());

        manager.acknowledging(MEMBER, 1);
        assertThat(fetch(OTHER)).isEqualTo("a:");
        assertThat(acknowledge(1, 1, ACCEPT)).isCompletedWithValue(Errors.INVALID_RECORD_STATE);
        assertThat(acknowledge(2, 2, RELEASE)).isCompletedWithValue(Errors.NONE);
        assertThat(fetch(OTHER)).isEqualTo("a:2-2x2");
    }

    @Test
    void aLockKeepsTheTimeThatItHadLeft() {
        nowMs += 10_000;
        List<ShareState.Partition> left = stop();
        nowMs += 60_000;

        start(left);

        assertThat(locks).hasSize(2);
        assertThat(locks.get(0).isCancelled()).isTrue();
        assertThat(locks.get(1).delayMs).isEqualTo(locks.get(0).delayMs - 10_000);
        locks.get(1).run();
        assertThat(fetch(OTHER)).isEqualTo("a:0-2x2");
    }

    @Test
    void changesWhoseWritesAreLostOrQueuedAreWrittenInOrder() {
        fixture.loseWrites(true);
        CompletableFuture<Errors> inFlight = acknowledge(0, 0, ACCEPT);
        CompletableFuture<Errors> queued = acknowledge(1, 1, RELEASE);
        start(stop());
        List<ShareState.Partition> left = stop();
        fixture.loseWrites(false);

        start(left);

        assertThat(inFlight).isDone();
        assertThat(queued).isDone();
        assertThat(fixture.writes()).containsExactly("0-0:ACKNOWLEDGED", "1-1:AVAILABLE");
        assertThat(fetch(OTHER)).isEqualTo("a:1-1x2");
    }

    @Test
    void anUnfinishedDeadLetterIsWrittenWithItsCause() {
        fixture.set("errors.deadletterqueue.topic.name", "dlq.a");
        assertThat(acknowledge(1, 1, REJECT)).isCompletedWithValue(Errors.NONE);

        start(stop());

        assertThat(deadLetters).hasSize(2);
        assertThat(deadLetters.get(1)).isEqualTo(deadLetters.get(0));
    }

    @Test
    void recordsOfAConnectionThatClosedMeanwhileAreReleased() {
        List<ShareState.Partition> left = stop();
        cache.connectionDisconnectListener().onDisconnect(MEMBER.memberId());

        start(left);

        assertThat(cache.size()).isOne();
        assertThat(fetch(OTHER)).isEqualTo("a:0-2x2");
    }

    @Test
    void aGroupThatLeftMeanwhileIsWrittenAndUnloaded() {
        List<ShareState.Partition> left = stop();
        cache.connectionDisconnectListener().onDisconnect(MEMBER.memberId());
        cache.connectionDisconnectListener().onDisconnect(OTHER.memberId());

        start(left);

        assertThat(fixture.writes()).containsExactly("0-2:AVAILABLE");
        assertThat(stop()).isEmpty();
    }

    @Test
    void stateOfAnotherLeaderEpochIsDropped() {
        List<ShareState.Partition> left = stop();
        fixture.leaderEpoch(3);

        start(left);

        assertThat(stop()).isEmpty();
    }

    @Test
    void anEpochThatRoseBeforeTheStopKeepsTheState() {
        fixture.leaderEpoch(2);

        start(stop());

        assertThat(acknowledge(0, 2, ACCEPT)).isCompletedWithValue(Errors.NONE);
    }

    @Test
    void stateOfAnotherStateEpochIsDropped() {
        List<ShareState.Partition> left = stop();
        fixture.stateEpoch(2);

        start(left);

        assertThat(fetch(OTHER)).isEqualTo("a:0-2x1");
    }

    @Test
    void stateIsKeptWhileTheShareCoordinatorIsAway() {
        fixture.stateError(Errors.COORDINATOR_NOT_AVAILABLE);

        start(stop());

        assertThat(acknowledge(0, 2, ACCEPT)).isCompletedWithValue(Errors.NONE);
    }

    private List<ShareState.Partition> stop() {
        cache.registerShareGroupListener(ShareState.NO_OWNER);
        return manager.handOver();
    }

    private void start(List<ShareState.Partition> left) {
        ShareContext broker = fixture.context();
        ShareContext context = new ShareContext(
                () -> false,
                broker.replicas(),
                broker.persister(),
                fixture.settings(ShareVersion.SV_2),
                Fake.of(ShareGroupDLQManager.class, (proxy, method, arguments) -> {
                    deadLetters.add((ShareGroupDLQRecordParameter) arguments[0]);
                    return new CompletableFuture<>();
                }),
                broker.metrics(),
                Fake.of(Timer.class, (proxy, method, arguments) -> locks.add((TimerTask) arguments[0])),
                Fake.of(Time.class, (proxy, method, arguments) -> nowMs),
                broker.wakeups());
        manager = new SharePartitionManager(context, sessions, fixture.fetches());
        cache.registerShareGroupListener(manager);
        manager.inherit(left);
    }

    private String fetch(ShareSessionKey member) {
        TestResponse response = new TestResponse();
        ShareFetchParams wanted =
                new ShareFetchParams(member, 1, 0, 1, 1_000_000, 100, 100, ShareAcquireMode.BATCH_OPTIMIZED);
        response.waits(manager.fetch(wanted, List.of(a.partition()), response::take));
        return response.get();
    }

    private CompletableFuture<Errors> acknowledge(long first, long last, byte type) {
        return manager.acknowledge(
                        MEMBER,
                        Map.of(a.partition(), List.of(new ShareAcknowledgementBatch(first, last, List.of(type)))))
                .thenApply(errors -> errors.get(a.partition()).error());
    }
}
