package io.gregor.replication.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.storage.internals.log.LogStartOffsetIncrementReason;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How a broker comes to know of damage. No other replica runs, so the damage stays. */
class DamageDetectionTest extends HealerFixture {
    @Test
    void followerThatAsksForTheSameOffsetAgain() throws Exception {
        Copy own = copy();
        own.flipValue(14);

        own.broker.follow(2, -1, A, 14);
        own.broker.clock.skip(1_000);
        own.broker.follow(2, -1, A, 14);
        own.work();

        assertThat(damagedOffsets(own)).containsExactly(14L);
    }

    @Test
    void consumerThatStartsAgainBeforeTheDamage() throws Exception {
        Copy own = copy();
        own.flipValue(14);

        own.broker.fetch(TestBroker.from(A, 11));
        own.work();
        assertThat(damagedOffsets(own)).isEmpty();
        own.broker.fetch(TestBroker.from(A, 11));
        own.work();

        assertThat(damagedOffsets(own)).containsExactly(14L);
    }

    @Test
    void readThatMeetsABrokenHeader() throws Exception {
        Copy own = copy();
        own.write(14, 0, new byte[40]);

        assertThat(own.broker.fetch(TestBroker.from(A, 16)).error).isEqualTo(Errors.CORRUPT_MESSAGE);
        own.work();

        assertThat(damagedOffsets(own)).containsExactly(14L);
    }

    /** In a closed segment, and in the active one. */
    @ParameterizedTest
    @ValueSource(ints = {14, 24})
    void readDoesNotSkipTheRestOfASegmentBehindALengthThatIsTooGreat(int offset) throws Exception {
        Copy own = copy();
        own.flip(offset, 9, 0x10);

        assertThat(own.broker.fetch(TestBroker.from(A, offset)).error).isEqualTo(Errors.CORRUPT_MESSAGE);
        assertThat(own.broker.follow(2, -1, A, offset).error).isEqualTo(Errors.CORRUPT_MESSAGE);
        own.work();

        assertThat(own.broker.partition(A).replicas().remote(2).stateSnapshot().logEndOffset())
                .isLessThan(offset);
        assertThat(damagedOffsets(own)).containsExactly((long) offset);
    }

    @Test
    void gapsOfCompactionAreNoDamage() throws Exception {
        Copy own = copy(5, offset -> offset % SEGMENT_BATCHES < 7 && offset != 12);

        assertThat(own.broker
                        .fetch(TestBroker.from(A, 8))
                        .records
                        .batchIterator()
                        .next()
                        .baseOffset())
                .isEqualTo(10);
        assertThat(own.verify()).isEmpty();
    }

    @Test
    void oldMessageFormatsAreNoDamage() throws Exception {
        Copy own = copy(5, offset -> offset < 25);
        SimpleRecord record = new SimpleRecord(TestRecords.START_MS, new byte[] {1});
        Compression gzip = Compression.gzip().build();
        own.log()
                .appendAsFollower(
                        MemoryRecords.withRecords((byte) 0, 25, Compression.NONE, TimestampType.CREATE_TIME, record),
                        5);
        own.log()
                .appendAsFollower(
                        MemoryRecords.withRecords((byte) 1, 26, gzip, TimestampType.CREATE_TIME, record, record), 5);

        assertThat(own.verify()).isEmpty();
    }

    @Test
    void damageBelowTheLogStartOffsetIsNoProblem() throws Exception {
        Copy own = copy();
        own.flipValue(2);
        own.log().maybeIncrementLogStartOffset(5, LogStartOffsetIncrementReason.ClientRecordDeletion);

        assertThat(own.verify()).isEmpty();
    }

    @Test
    void damageIsKnownAfterARestartUntilItsRecordsAreDeleted() throws Exception {
        Copy own = copy();
        own.flipValue(4);
        own.verify();

        own.restart();
        own.work();
        assertThat(damagedOffsets(own)).containsExactly(4L);
        own.log().maybeIncrementLogStartOffset(5, LogStartOffsetIncrementReason.ClientRecordDeletion);
        own.work();

        assertThat(damagedOffsets(own)).isEmpty();
        assertThat(own.files("damaged")).isEmpty();
    }

    private static List<Long> damagedOffsets(Copy copy) {
        return copy.problems().stream()
                .map(problem -> problem.offset().orElseThrow())
                .toList();
    }
}
