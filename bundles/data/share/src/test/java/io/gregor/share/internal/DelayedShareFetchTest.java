package io.gregor.share.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gregor.internal.share.SharePartitions.ShareFetchParams;
import java.io.IOException;
import java.lang.ref.Reference;
import java.lang.ref.WeakReference;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.apache.kafka.clients.consumer.internals.ShareAcquireMode;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Records;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.server.share.SharePartitionKey;
import org.apache.kafka.server.share.session.ShareSessionKey;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DelayedShareFetchTest {
    private static final ShareSessionKey MEMBER = new ShareSessionKey("g", "member");
    private static final ShareSessionKey OTHER = new ShareSessionKey("g", "other");
    private static final int LONG_MS = 3_600_000;
    private static final int ALL = 1_000_000;

    private final List<SharePartition> partitions = new ArrayList<>();
    private final List<ShareSessionKey> gone = new ArrayList<>();
    private ShareFixture fixture;
    private TestLog a;
    private TestLog b;

    @BeforeEach
    void open(@TempDir Path directory) throws IOException {
        fixture = new ShareFixture(directory, member -> !gone.contains(member));
        a = open("a");
        b = open("b");
    }

    private TestLog open(String topic) throws IOException {
        TestLog log = fixture.open(topic);
        SharePartition partition =
                new SharePartition(new SharePartitionKey("g", log.partition()), fixture.context(), 1, ended -> {});
        partition.load();
        partitions.add(partition);
        return log;
    }

    @AfterEach
    void close() throws Exception {
        partitions.forEach(partition -> partition.close(Errors.NOT_LEADER_OR_FOLLOWER));
        fixture.close();
    }

    @Test
    void respondsImmediatelyWithAvailableRecords() throws IOException {
        a.append(3);

        TestResponse response = fetch(MEMBER, 1, ALL);

        assertThat(response.get()).isEqualTo("a:0-2x1 b:");
        assertThat(response.batches("a")).isEqualTo(1);
    }

    @Test
    void waitsUntilMoreIsVisible() throws IOException {
        TestResponse response = fetch(MEMBER, 1, ALL);
        assertThat(response.isReceived()).isFalse();

        b.append(2);
        fixture.visible(b);

        assertThat(response.get()).isEqualTo("a: b:0-1x1");
    }

    @Test
    void waitsForMinBytesUnlessCompletedEarly() throws IOException {
        a.append(1);
        TestResponse response = fetch(MEMBER, 5000, ALL);
        a.append(1);
        fixture.visible(a);
        assertThat(response.isReceived()).isFalse();

        response.forceComplete();

        assertThat(response.get()).isEqualTo("a:0-1x1 b:");
    }

    @Test
    void respondsWithoutRecordsAtTheTimeout() {
        TestResponse response = fetch(MEMBER, 1, ALL);

        response.forceComplete();

        assertThat(response.get()).isEqualTo("a: b:");
    }

    @Test
    void continuesPastUndeliverableBatches() throws IOException {
        fixture.set("share.isolation.level", "read_committed");
        a.transact(7, 0, 1);
        a.mark(7, ControlRecordType.ABORT);
        a.append(1);

        TestResponse response = fetch(MEMBER, 1, 2);

        assertThat(response.get()).isEqualTo("a:2-2x1 b:");
    }

    @Test
    void doesNotSeeBehindAnOpenTransactionUntilItEnds() throws IOException {
        fixture.set("share.isolation.level", "read_committed");
        a.transact(7, 0, 1);
        TestResponse response = fetch(MEMBER, 1, ALL);
        assertThat(response.isReceived()).isFalse();

        a.mark(7, ControlRecordType.COMMIT);
        fixture.visible(a);

        assertThat(response.get()).isEqualTo("a:0-0x1 b:");
    }

    @Test
    void secondReadsWhenTheFirstHasDone() throws IOException {
        a.append(3);
        fixture.delayReads(true);
        TestResponse first = fetch(MEMBER, 1, ALL);
        fixture.delayReads(false);
        TestResponse second = fetch(OTHER, 1, ALL);
        assertThat(second.isReceived()).isFalse();
        a.append(2);

        fixture.completeReads();

        assertThat(first.get()).isEqualTo("a:0-2x1 b:");
        assertThat(second.get()).isEqualTo("a:3-4x1 b:");
    }

    @Test
    void waitsForARunningReadAfterTheTimeout() throws IOException {
        a.append(3);
        fixture.delayReads(true);
        TestResponse response = fetch(MEMBER, 1, ALL);
        response.forceComplete();
        assertThat(response.isReceived()).isFalse();

        fixture.completeReads();

        assertThat(response.get()).isEqualTo("a:0-2x1 b:");
    }

    @Test
    void memberThatHasGoneGetsNothingSoThatOthersDo() throws IOException {
        TestResponse response = fetch(MEMBER, 1, ALL);
        gone.add(MEMBER);

        a.append(3);
        fixture.visible(a);

        assertThat(response.get()).isEqualTo("a: b:");
        assertThat(fetch(OTHER, 1, ALL).get()).isEqualTo("a:0-2x1 b:");
    }

    @Test
    void memberThatGoesWhileItsRecordsAreReadGetsNothingSoThatOthersDo() throws IOException {
        a.append(3);
        fixture.delayReads(true);
        TestResponse response = fetch(MEMBER, 1, ALL);
        fixture.delayReads(false);
        gone.add(MEMBER);

        fixture.completeReads();

        assertThat(response.get()).isEqualTo("a: b:");
        assertThat(fetch(OTHER, 1, ALL).get()).isEqualTo("a:0-2x1 b:");
    }

    @Test
    void memberThatGoesWhileItGetsRecordsLosesThemAtOnce() throws IOException {
        a.append(3);
        fixture.whenAcquired(() -> gone.add(MEMBER));

        assertThat(fetch(MEMBER, 1, ALL).get()).isEqualTo("a: b:");

        assertThat(fetch(OTHER, 1, ALL).get()).isEqualTo("a:0-2x2 b:");
    }

    @Test
    void endsWhenNoneOfItsPartitionsIsLedFromHereAnyMore() {
        TestResponse response = fetch(MEMBER, 1, ALL);

        partitions.get(0).onBecomingFollower(a.partition().topicPartition());
        assertThat(response.isReceived()).isFalse();
        partitions.get(1).onBecomingFollower(b.partition().topicPartition());

        assertThat(response.get()).isEqualTo("a:NOT_LEADER_OR_FOLLOWER b:NOT_LEADER_OR_FOLLOWER");
    }

    @Test
    void reportsCorruptRecordsAndServesOtherPartitions() throws IOException {
        a.append(3);
        b.append(2);
        fixture.damage(a, MemoryRecords.readableRecords(ByteBuffer.wrap(new byte[] {
            0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1, 0, 0, 0, 0, 2
        })));

        assertThat(fetch(MEMBER, 1, ALL).get()).isEqualTo("a:CORRUPT_MESSAGE b:0-1x1");
        fixture.damage(a, null);

        assertThat(fetch(MEMBER, 1, ALL).get()).isEqualTo("a:0-2x1 b:");
    }

    @Test
    void reportsAnUnreadableLogAndServesOtherPartitions() throws IOException {
        a.append(3);
        b.append(2);
        fixture.close(b);

        assertThat(fetch(MEMBER, 1, ALL).get()).isEqualTo("a:0-2x1 b:KAFKA_STORAGE_ERROR");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void keepsNoRecordsAfterItsResponse(boolean isOverdue) throws IOException {
        a.append(1);
        Records read = MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(new byte[1]));
        WeakReference<Records> buffer = new WeakReference<>(read);
        fixture.damage(a, read);
        fixture.delayReads(true);
        ShareFetchParams wanted =
                new ShareFetchParams(MEMBER, 1, LONG_MS, 1, ALL, 100, 100, ShareAcquireMode.BATCH_OPTIMIZED);
        Runnable endOfWait =
                Objects.requireNonNull(fixture.fetches().fetch(fixture.context(), wanted, partitions, sent -> {}));
        fixture.damage(a, null);
        read = null;

        if (isOverdue) {
            endOfWait.run();
        }
        fixture.completeReads();

        assertThat(partitions.get(0).next()).isOne();
        await().until(() -> {
            System.gc();
            return buffer.refersTo(null);
        });
        Reference.reachabilityFence(endOfWait);
    }

    private TestResponse fetch(ShareSessionKey member, int minBytes, int maxBytes) {
        TestResponse response = new TestResponse();
        ShareFetchParams wanted = new ShareFetchParams(
                member, 1, LONG_MS, minBytes, maxBytes, 100, 100, ShareAcquireMode.BATCH_OPTIMIZED);
        response.waits(fixture.fetches().fetch(fixture.context(), wanted, partitions, response::take));
        return response;
    }
}
