package io.gregor.replication.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.internal.storage.IncompleteReplicas;
import io.gregor.internal.storage.IncompleteReplicas.Hole;
import io.gregor.internal.storage.IncompleteReplicas.Replica;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.storage.internals.log.LogSegment;
import org.apache.kafka.storage.internals.log.LogStartOffsetIncrementReason;
import org.apache.kafka.storage.internals.log.UnifiedLog;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The follower had the committed records a to d, each in a segment of its own, and has lost one of those. */
class FollowerWithAHoleTest extends FetcherFixture {
    private static final String ALL = "1a 1b 1c 1d";

    private IncompleteReplicas incomplete() {
        return follower.partition(A).broker().logs().incomplete();
    }

    private void lose(long lost, String onLeader) throws IOException {
        history(leader, onLeader);
        leader.log(A).updateHighWatermark(leader.log(A).logEndOffset());
        UnifiedLog log = follower.log(A);
        log.truncateFullyAndStartAt(lost == 0 ? 1 : 0, Optional.empty());
        for (long offset = 0; offset < 4; offset++) {
            if (offset != lost) {
                if (log.size() > 0) {
                    log.roll(Optional.of(offset));
                }
                MemoryRecords records = TestRecords.records(String.valueOf((char) ('a' + offset)));
                records.buffer().putLong(0, offset).putInt(12, 1);
                log.appendAsFollower(records, 1);
            }
        }
        log.updateHighWatermark(4);
        log.flush(false);
        elect();
        incomplete().update(List.of(new Replica(A, 4, Optional.of(new Hole(lost, lost + 1)))), List.of());
        follow(A);
    }

    @ParameterizedTest
    @CsvSource({"0, delete", "2, delete", "2, compact"})
    void copiesTheMissingRecords(long lost, String policy) throws IOException {
        follower.configure(A, Map.of("cleanup.policy", policy));
        lose(lost, ALL);

        fetch(2);

        assertThat(content(follower, A)).isEqualTo(ALL);
        assertThat(follower.log(A).logStartOffset()).isZero();
        assertThat(incomplete().all()).containsExactly(new Replica(A, Replica.COPYING));
    }

    @ParameterizedTest
    @CsvSource({"0, delete", "1, delete", "1, compact"})
    void setsAsideWhatItDropsBecauseTheLeaderMayHaveAHoleToo(long lost, String policy) throws IOException {
        follower.configure(A, Map.of("cleanup.policy", policy));
        lose(lost, ALL);
        Path segment = follower.log(A).dir().toPath().resolve("%020d.log".formatted(2));
        byte[] records = Files.readAllBytes(segment);

        fetch(2);

        try (Stream<Path> files = Files.walk(home)) {
            assertThat(files.filter(file -> file.toString().endsWith("-stray/" + segment.getFileName())))
                    .singleElement()
                    .satisfies(kept -> assertThat(kept).hasBinaryContent(records));
        }
    }

    @Test
    void keepsItsRecordsUntilTheLeaderResponds() throws IOException {
        lose(1, ALL);
        wire.isDown = true;
        fetch(2);
        assertThat(content(follower, A)).isEqualTo("1a 1c 1d");

        wire.isDown = false;
        clock.sleep(60_000);
        fetch(2);

        assertThat(content(follower, A)).isEqualTo(ALL);
    }

    @Test
    void setsAsideTheCommittedRecordsThatTheLeaderLacks() throws IOException {
        lose(1, "1a 1b 1c");

        fetch(2);

        assertThat(content(follower, A)).isEqualTo("1a 1b 1c");
        try (Stream<Path> files = Files.walk(home)) {
            assertThat(files).anyMatch(file -> file.toString().matches(".*-stray/0+3[.]log"));
        }
    }

    @Test
    void copiesNothingIfTheLeaderHasDeletedThoseRecordsToo() throws IOException {
        lose(0, ALL);
        leader.log(A).maybeIncrementLogStartOffset(1, LogStartOffsetIncrementReason.ClientRecordDeletion);
        List<LogSegment> before = follower.log(A).logSegments();

        fetch(2);

        assertThat(follower.log(A).logSegments()).isEqualTo(before);
        assertThat(incomplete().all()).containsExactly(new Replica(A, Replica.COPYING));
    }
}
